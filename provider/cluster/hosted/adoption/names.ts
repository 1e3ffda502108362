// The names and addresses of the old API endpoint, for the certificate of the new one.
import { addressAt, parseCidr } from "../../../../constructs/spec/cidr.js";
import { certName } from "../../../../constructs/spec/rules/addresses.js";
import { flagsOf, type Survey } from "./survey.js";

/** As in the schema. */
const mostNames = 20;

/** The names under which the old kubelets reach the API. */
export const kubeletNames = ({ kubeadm, staticPods }: Survey): readonly string[] =>
  [kubeadm?.endpoint?.replace(/:\d+$/, ""), ...staticPods.map(({ flags }) => flags["advertise-address"])].flatMap(
    (name) => name?.toLowerCase() ?? [],
  );

/** Every API server's certificate has these. */
function isBuiltIn(name: string, found: Survey): boolean {
  const services = parseCidr(flagsOf(found, "kube-apiserver")["service-cluster-ip-range"] ?? "");
  return (
    /^(localhost|127\.0\.0\.1|kubernetes(\.default(\.svc(\.cluster\.local)?)?)?)$/.test(name) ||
    name === (services && addressAt(services, 1))
  );
}

/** `lost`: IPv6 addresses, invalid names, and those beyond the limit. The kubelets' names come first. */
export function sortNames(found: Survey): { readonly carried: readonly string[]; readonly lost: readonly string[] } {
  const further = (found.kubeadm?.certNames ?? [])
    .map((name) => name.toLowerCase())
    .filter((name) => name !== "" && !isBuiltIn(name, found));
  const all = [...new Set([...kubeletNames(found), ...further])];
  const carried = all.filter((name) => certName(name, []).length === 0).slice(0, mostNames);
  return { carried: carried.sort(), lost: all.filter((name) => !carried.includes(name)) };
}
