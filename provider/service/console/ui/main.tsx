// The console's entry: who is signed in, the navigation, and the page of the address.
import { type ComponentChildren, render } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { ClusterPage } from "./clusters/cluster.js";
import { ChangePage, CreatePage } from "./clusters/form.js";
import { ClusterList } from "./clusters/list.js";
import { PlanPage } from "./clusters/plan.js";
import { clustersPath } from "./clusters/types.js";
import { call, signedOutEvent, useAction, useApi } from "./kit/api.js";
import { Empty, Failure, Page, Show } from "./kit/layout.js";
import { Link, navigate, type Path, usePath } from "./kit/router.js";
import { type Self, SelfContext } from "./kit/self.js";
import { AuditPage } from "./organization/audit.js";
import { FleetPage } from "./organization/fleet.js";
import { KeysPage } from "./organization/keys.js";
import { MembersPage } from "./organization/members.js";
import { NetworkPage } from "./organization/network.js";
import { BillingPage, UsagePage } from "./organization/usage.js";
import { SignIn } from "./sign-in.js";
import "./styles/main.css";

const projectPages = [
  ["clusters", "Clusters", ClusterList],
  ["usage", "Usage", UsagePage],
  ["network", "Network", NetworkPage],
  ["keys", "Keys", KeysPage],
] as const;

const widePages = [
  ["members", "Members", MembersPage, "read-organization"],
  ["billing", "Billing", BillingPage, "read-billing"],
  ["audit", "Audit log", AuditPage, "read-audit"],
  ["fleet", "Fleet", FleetPage, "operate"],
] as const;

function pageAt([first, project, section, name, tab = ""]: Path): ComponentChildren {
  const [, , Wide] = widePages.find(([path]) => path === first) ?? [];
  if (Wide) return <Wide />;
  if (first !== "projects" || project === undefined) return null;
  if (section === "new") return <CreatePage project={project} />;
  if (section === "plans" && name) return <PlanPage project={project} id={name} />;
  if (section === "clusters" && name)
    return tab === "change" ? <ChangePage at={{ project, cluster: name }} /> : <ClusterPage at={{ project, cluster: name }} tab={tab} />;
  const [, , Own] = projectPages.find(([path]) => path === section) ?? [];
  return Own && <Own project={project} />;
}

function Content({ path }: { readonly path: Path }) {
  const [error] = useErrorBoundary();
  if (error) return <Failure of={new Error(`This page failed. Reload it, because the service may have been upgraded. (${error})`)} />;
  return (
    pageAt(path) ?? (
      <Page title="Not found">
        <Empty title="The console has no page at this address" />
      </Page>
    )
  );
}

function Shell({ self }: { readonly self: Self }) {
  const path = usePath();
  const signOut = useAction();
  const inProject = path[0] === "projects";
  const project = self.projects.find(({ name }) => name === (inProject ? path[1] : localStorage.getItem("project"))) ?? self.projects[0];
  const allowed = widePages.filter(([, , , action]) => self.actions.includes(action));
  const section = inProject && (path[2] === "new" || path[2] === "plans") ? "clusters" : path[inProject ? 2 : 0];
  useEffect(() => {
    if (project) localStorage.setItem("project", project.name);
    if (path.length === 0) navigate(project ? clustersPath(project.name) : [allowed[0]?.[0] ?? "none"], "replaceState");
  });
  const leave = async (): Promise<void> => {
    await call("POST /self/sign-out", {});
    sessionStorage.clear();
    location.assign("/console");
  };
  return (
    <div class="shell">
      <header>
        <a class="skip" href="#main">
          Skip to the content
        </a>
        <p class="brand">
          <img src="/console/assets/icon.svg" alt="" width={18} height={18} /> honest-paas
        </p>
        {project && (
          <nav aria-label="Project">
            <label for="project">Project</label>
            <select id="project" value={project.name} onChange={(event) => navigate(clustersPath(event.currentTarget.value))}>
              {self.projects.map(({ name }) => (
                <option key={name}>{name}</option>
              ))}
            </select>
            {projectPages.map(([name, title]) => (
              <Link key={name} to={["projects", project.name, name]} current={section === name}>
                {title}
              </Link>
            ))}
          </nav>
        )}
        {allowed.length > 0 && (
          <nav aria-label="Organization">
            <p>{self.organization.name}</p>
            {allowed.map(([name, title]) => (
              <Link key={name} to={[name]} current={section === name}>
                {title}
              </Link>
            ))}
          </nav>
        )}
        <div class="who">
          <p>
            <strong>{self.name}</strong> <span class="muted">{[project?.role ?? [], self.roles].flat().join(", ")}</span>
          </p>
          <button type="button" class="small" onClick={() => signOut.run(leave)}>
            Sign out
          </button>
          <Failure of={signOut.error} />
        </div>
      </header>
      <main id="main" tabIndex={-1}>
        {/* A cluster's tabs share its state, and all other pages start afresh. */}
        {path.length > 0 && <Content key={path.slice(0, 4).join("/")} path={path} />}
      </main>
    </div>
  );
}

function App() {
  const self = useApi("GET /self", {});
  const [signedOut, setSignedOut] = useState(false);
  useEffect(() => addEventListener(signedOutEvent, () => setSignedOut(true)), []);
  if (signedOut || self.error?.status === 401) return <SignIn />;
  if (!self.data)
    return (
      <main class="sign-in">
        <Show of={self}>{() => null}</Show>
      </main>
    );
  return (
    <SelfContext.Provider value={self.data}>
      <Shell self={self.data} />
    </SelfContext.Provider>
  );
}

render(<App />, document.getElementById("app") as HTMLElement);
