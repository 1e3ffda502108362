// Keycloak's (Apache-2.0) own distribution from Maven Central, unpacked and configured once in the cache.
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { cacheRoot, createAtomically, exists, withLock } from "../../../provider/clients/mirror/cache.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { onPath } from "../../../provider/terraform/runner/find.js";

const keycloakVersion = "26.7.3";

async function install(target: string): Promise<void> {
  const work = `${target}/download`;
  await mkdir(work, { recursive: true });
  const artifact = `-Dartifact=org.keycloak:keycloak-quarkus-dist:${keycloakVersion}:tar.gz`;
  const copy = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy";
  await runProgram("mvn", ["--batch-mode", "--quiet", "--strict-checksums", copy, artifact, `-DoutputDirectory=${work}`], { cwd: work });
  await runProgram("tar", ["-xzf", `download/keycloak-quarkus-dist-${keycloakVersion}.tar.gz`, "--strip-components=1"], { cwd: target });
  await rm(work, { recursive: true });
  // Otherwise every start repeats this step.
  await runProgram(join(target, "bin/kc.sh"), ["build", "--db=dev-mem"]);
}

/** The folder of the distribution. A server writes below it, so start a copy. */
export async function keycloakDistribution(log: (line: string) => void): Promise<string> {
  const folder = join(cacheRoot(), `keycloak-${keycloakVersion}`);
  const missing = ["java", "mvn"].filter((name) => !onPath(name, process.env));
  if (missing.length > 0)
    throw new Error(`Keycloak needs Java 17 or later and Maven; not on PATH: ${missing.join(", ")}. On Debian, run: apt-get install maven`);
  await mkdir(cacheRoot(), { recursive: true });
  const waiting = (): void => log("another process installs Keycloak; waiting for it");
  await withLock(`${folder}.lock`, waiting, new AbortController().signal, async () => {
    if (await exists(folder)) return;
    log(`installing Keycloak ${keycloakVersion} into ${folder}`);
    await createAtomically(folder, install);
  });
  return folder;
}
