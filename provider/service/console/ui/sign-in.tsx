// The page of a browser without a session.
import { useState } from "preact/hooks";
import { useAction } from "./kit/api.js";
import { Failure, Labelled, Notice, Page } from "./kit/layout.js";

const remembered = "organization";

export function SignIn() {
  const action = useAction();
  const [links, setLinks] = useState<readonly (readonly [name: string, href: string])[]>([]);
  const find = (event: SubmitEvent): void => {
    event.preventDefault();
    const organization = String(new FormData(event.currentTarget as HTMLFormElement).get("organization"))
      .trim()
      .toLowerCase();
    action.run(async () => {
      const response = await fetch(`/auth/issuers?${new URLSearchParams({ organization })}`);
      if (response.status === 429 || response.status >= 500) throw new Error("The service is busy. Try again shortly.");
      const { issuers = [] }: { issuers?: readonly { name: string }[] } = response.ok ? await response.json() : {};
      const found = issuers.map(
        ({ name }) => [name, `/auth/sign-in/${encodeURIComponent(organization)}/${encodeURIComponent(name)}`] as const,
      );
      setLinks(found);
      if (found.length === 0) throw new Error(`No organization "${organization}" has a way to sign in here.`);
      localStorage.setItem(remembered, organization);
      if (found.length === 1 && found[0]) location.assign(found[0][1]);
    });
  };
  return (
    <main class="sign-in card">
      <Page title="Sign in">
        {new URLSearchParams(location.search).has("link") && (
          <Notice tone="warn">That link was already used, or is older than 12 hours.</Notice>
        )}
        <form onSubmit={find}>
          <Labelled label="Organization">
            {(id) => (
              <input
                id={id}
                name="organization"
                required
                autocomplete="organization"
                defaultValue={localStorage.getItem(remembered) ?? ""}
              />
            )}
          </Labelled>
          <Failure of={action.error} />
          <button type="submit" class={links.length > 0 ? undefined : "primary"} aria-busy={action.busy}>
            Continue
          </button>
        </form>
        {links.map(([name, href]) => (
          <a key={name} class="button primary" href={href}>
            Sign in with {name}
          </a>
        ))}
        <p class="hint">
          On your own computer, open the link that <code>honest-paas serve</code> prints at each start.
        </p>
      </Page>
    </main>
  );
}
