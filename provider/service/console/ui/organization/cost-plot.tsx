// Cost by day as stacked bars. A canvas says nothing to a screen reader, so the page has the same figures as a table.
import { useEffect, useRef } from "preact/hooks";
import UPlot from "uplot";
import { money } from "../kit/format.js";

export interface Series {
  readonly name: string;
  /** One for each day of the month. */
  readonly costs: readonly number[];
}

function draw(target: HTMLElement, series: readonly Series[], currency: string): UPlot {
  const colour = (name: string): string => getComputedStyle(target).getPropertyValue(`--${name}`);
  const days = (series[0]?.costs ?? []).map((_cost, n) => n + 1);
  // Each bar reaches from zero to its running total, and the tallest is drawn first.
  const stacked = series
    .map((own, n) => ({
      ...own,
      n,
      tops: days.map((_day, at) => series.slice(0, n + 1).reduce((sum, { costs }) => sum + (costs[at] ?? 0), 0)),
    }))
    .reverse();
  const axis = { stroke: colour("muted"), font: `12px ${getComputedStyle(target).fontFamily}`, ticks: { show: false } };
  const bars = UPlot.paths.bars?.({ size: [0.72, 40] });
  return new UPlot(
    {
      width: target.clientWidth,
      height: 240,
      cursor: { points: { show: false }, y: false, drag: { x: false, y: false } },
      scales: { x: { time: false, range: [0.4, days.length + 0.6] }, y: { range: (_plot, _least, most) => [0, most * 1.08 || 1] } },
      axes: [
        { ...axis, grid: { show: false }, incrs: [1, 2, 5, 10], size: 30 },
        {
          ...axis,
          grid: { stroke: colour("line"), width: 1 },
          size: 76,
          values: (_plot, ticks) => ticks.map((tick) => money(tick, currency)),
        },
      ],
      // Hiding one series would leave the others at the wrong height.
      hooks: { init: [({ root }) => root.querySelector(".u-legend")?.addEventListener("click", (event) => event.stopPropagation(), true)] },
      series: [
        { label: "Day", value: (_plot, day) => day ?? "all" },
        ...stacked.map(
          ({ name, costs, n }): UPlot.Series => ({
            label: name,
            fill: colour(`series-${n}`),
            stroke: colour("surface"),
            width: 1,
            points: { show: false },
            ...(bars ? { paths: bars } : {}),
            value: (_plot, _top, _series, at) => money(at === null ? costs.reduce((a, b) => a + b, 0) : (costs[at] ?? 0), currency),
          }),
        ),
      ],
    },
    [days, ...stacked.map(({ tops }) => tops.map((top) => top || null))],
    target,
  );
}

export function CostPlot({ series, currency }: { readonly series: readonly Series[]; readonly currency: string }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const target = box.current;
    if (!target) return;
    let plot = draw(target, series, currency);
    const recolour = (): void => {
      plot.destroy();
      plot = draw(target, series, currency);
    };
    const scheme = matchMedia("(prefers-color-scheme: dark)");
    const observer = new ResizeObserver(() => plot.setSize({ width: target.clientWidth, height: 240 }));
    scheme.addEventListener("change", recolour);
    observer.observe(target);
    return () => {
      scheme.removeEventListener("change", recolour);
      observer.disconnect();
      plot.destroy();
    };
  }, [series, currency]);
  return <div ref={box} class="plot" role="img" aria-label="Cost by day. The table below has the same figures." />;
}
