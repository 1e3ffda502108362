// A button that opens a small form in a modal dialog. The browser keeps the focus inside, and returns it.
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useAction } from "./api.js";
import { Failure, Labelled } from "./layout.js";

interface Props {
  /** Of the button that opens it. */
  readonly label: string;
  readonly title: string;
  /** @default label */
  readonly submit?: string;
  readonly style?: "primary" | "danger" | "small" | "small danger";
  readonly children?: ComponentChildren;
  /** What it resolves to, if anything, is shown in place of the form. */
  readonly act: (value: (name: string) => string) => Promise<ComponentChildren>;
  /** Called when the dialog has closed after `act` succeeded. */
  readonly done?: () => void;
}

function Open({ label, title, submit = label, style, children, act, done, closed }: Props & { readonly closed: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const succeeded = useRef(false);
  const action = useAction();
  const id = useId();
  const [result, setResult] = useState<ComponentChildren>(null);
  useLayoutEffect(() => dialog.current?.showModal(), [dialog]);
  const close = (): void => dialog.current?.close();
  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    action.run(async () => {
      const shown = await act((name) => String(data.get(name) ?? "").trim());
      succeeded.current = true;
      if (shown) setResult(shown);
      else close();
    });
  };
  const onClose = (): void => {
    closed();
    if (succeeded.current) done?.();
  };
  return (
    <dialog ref={dialog} aria-labelledby={id} onClose={onClose}>
      <form onSubmit={send}>
        <h2 id={id}>{title}</h2>
        {result ?? children}
        <Failure of={action.error} />
        <div class="actions">
          <button type="button" onClick={close}>
            {result ? "Close" : "Cancel"}
          </button>
          {!result && (
            <button type="submit" class={style?.includes("danger") ? "primary danger" : "primary"} aria-busy={action.busy}>
              {submit}
            </button>
          )}
        </div>
      </form>
    </dialog>
  );
}

export function Dialog(props: Props) {
  const [open, setOpen] = useState(false);
  const { style, label, title } = props;
  return (
    <>
      <button
        type="button"
        class={style}
        aria-haspopup="dialog"
        aria-label={title.startsWith(label) ? title : undefined}
        onClick={() => setOpen(true)}
      >
        {label}
      </button>
      {open && <Open {...props} closed={() => setOpen(false)} />}
    </>
  );
}

interface InputProps {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly options?: readonly string[];
  readonly optional?: boolean;
  readonly secret?: boolean;
  readonly initial?: string;
  readonly pattern?: string;
}

export const Input = ({ name, options, optional, secret, initial, pattern, ...labels }: InputProps) => (
  <Labelled {...labels}>
    {(id) =>
      options ? (
        <select id={id} name={name}>
          {options.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      ) : secret ? (
        <input id={id} name={name} required={!optional} type="password" autocomplete="new-password" />
      ) : (
        <input id={id} name={name} required={!optional} defaultValue={initial} pattern={pattern} autocomplete="off" />
      )
    }
  </Labelled>
);

/** Makes the reader type a name before something is destroyed. */
export const Confirm = ({ name }: { readonly name: string }) => (
  <Input name="confirm" label={`Type ${name} to confirm`} pattern={name.replace(/[^\w-]/g, "\\$&")} />
);
