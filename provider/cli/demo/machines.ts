// Explains a failed demo with each machine's boot marker and the end of its console, read through the Docker Engine.
// They are the only source of information about a machine that never joined the cluster.
import { readMachineFile } from "../../clouds/local/archive.js";
import type { Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { machineConsole } from "../../clouds/local/logs.js";
import { type Inspected, machinesOf } from "../../clouds/local/machine-find.js";
import { lastLines, type Marker, markerFile, readMarker } from "../../cluster/health/local/boot-output.js";

/** What is wrong with the machine, or undefined if it has booted and is running. */
export function describeMachine(
  state: { readonly Running: boolean; readonly ExitCode: number },
  marker: Marker | undefined,
): string | undefined {
  const stopped = state.Running ? "" : `not running (exit code ${state.ExitCode}); `;
  if (!marker) return `${stopped}no boot stage has started: cloud-init is still running or has failed`;
  const stage = `boot stage "${marker.stage}" ${marker.ok ? "finished, but the next one has not" : `has not finished: ${marker.reason || "no reason given"}`}`;
  if (marker.ok && marker.stage === "ready") return stopped ? `${stopped}it had finished booting` : undefined;
  return `${stopped}${stage} (as of ${marker.at})`;
}

/** The boot stage, reason and console of each machine that is not ready. */
export async function machineProblems(engine: Engine, cluster: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const { container, name } of await machinesOf(engine, cluster)) {
    const inspected = await engine.find<Inspected>(`/containers/${container}/json`);
    if (!inspected) continue;
    const problem = describeMachine(inspected.State, readMarker(await readMachineFile(engine, container, markerFile)));
    if (problem === undefined) continue;
    const tail = lastLines(await machineConsole(engine, container, 200));
    found.push(`machine ${name}: ${problem}`, ...(tail.length ? tail : ["(its console is empty)"]).map((line) => `  | ${line}`));
    found.push(`  full log: docker logs ${inspected.Name.replace("/", "")}`);
  }
  return found;
}

/** For adding to an existing error, which a failure of the Docker Engine must not replace. */
export async function tryMachineProblems(engine: Engine, cluster: string): Promise<readonly string[]> {
  try {
    return await machineProblems(engine, cluster);
  } catch (cause) {
    if (!(cause instanceof EngineError)) throw cause;
    return [`cannot inspect the machines: ${cause.message}`];
  }
}
