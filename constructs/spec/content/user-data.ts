// Scripts and cloud-configs of user_data_parts: their canonical text, and what keeps cloud-init from running them.
import { readCloudConfig } from "./cloud-config.js";
import { isUtf16, lineAt, utf16Problem } from "./encoding.js";
import type { Fault } from "./fault.js";

/** The MIME boundary between user-data parts. */
export const mimeBoundary = "==honest-paas==";

interface Part {
  readonly content_type: string;
  readonly content: string;
}

const isCloudConfig = (part: Pick<Part, "content_type">): boolean => part.content_type === "text/cloud-config";

/** A script or a cloud-config. honest_boot also takes other types, whose content is left alone. */
export const isTextPart = (part: Pick<Part, "content_type">): boolean =>
  isCloudConfig(part) || /^text\/(x-shellscript|cloud-boothook)/.test(part.content_type);

/**
 * The content without a byte order mark or blank lines before its header, and with LF line endings. A script is converted only if its
 * first line ends in CRLF, which is cloud-init's own rule: any other script may need its carriage returns.
 */
export function canonicalContent(content: string): string {
  const start = content.search(/\S/);
  const blank = content[start] === "#" && /[\r\n\ufeff]/.test(content.charAt(start - 1));
  const text = blank ? content.slice(start) : content.replace(/^\ufeff/, "");
  if (!text.includes("\r")) return text;
  // YAML reads every kind of line break as LF, even inside a scalar.
  if (text.startsWith("#cloud-config") || !text.includes("\n")) return text.replace(/\r\n?/g, "\n");
  return /^[^\r\n]*\r\n/.test(text) ? text.replaceAll("\r\n", "\n") : text;
}

const format = (message: string, fix: string): Fault => ({ code: "user_data.format", message, fix });

/** What cannot work on a machine. The content must be canonical. */
export function partFault(part: Part): Fault | undefined {
  const { content } = part;
  if (content.includes(mimeBoundary))
    return {
      code: "user_data.boundary",
      message: `contains "${mimeBoundary}", the MIME boundary of the user-data`,
      fix: "remove or encode that text",
    };
  if (!isTextPart(part)) return undefined;
  if (isUtf16(content)) return { code: "user_data.encoding", ...utf16Problem };
  const nul = content.indexOf("\0");
  // A shell reads nothing after its exit, which is where a self-extracting script keeps its archive.
  if (nul >= 0 && (isCloudConfig(part) || !/^exit\b/m.test(content.slice(0, nul))))
    return { code: "user_data.encoding", message: `has a NUL byte in line ${lineAt(content, nul)}`, fix: "encode binary data in base64" };
  if (isCloudConfig(part)) return isJinja(content) ? jinja : readCloudConfig(content).fault;
  // cloud-init goes by the header of such a part, not by its type.
  if (isJinja(content) || /^#(cloud-|include|part-handler)/.test(content)) return undefined;
  if (!content.startsWith("#!")) return headerFault(content, "is not a script: it has no shebang line", "#!/bin/sh");
  const [firstLine = ""] = content.split("\n", 1);
  if (firstLine.includes("\r")) return format("has a carriage return in its shebang line", "save the file with LF or CRLF line endings");
  return /^#![ \t]*[^\s/]*\//.test(firstLine)
    ? undefined
    : format("has no path of an interpreter in its shebang line", 'write one such as "#!/bin/sh"');
}

const isJinja = (content: string): boolean => /^## ?template: ?jinja/i.test(content);
const jinja = format("is a jinja template, which is not supported", 'read instance data in a script, with "cloud-init query"');

function headerFault(content: string, message: string, header: string): Fault {
  if (/^[ \t]/.test(content.replace(/^\n+/, "")) && content.trimStart().startsWith(header.slice(0, 2)))
    return format("is indented, so its first line is not recognized", "remove the indentation; in HCL, use <<-EOT");
  if (/^[\w./\\:~-]+\.(sh|ya?ml|cfg)$/.test(content))
    return format("is a file path, not the content of the file", 'pass the content: readFileSync(path, "utf8"), or file(path) in HCL');
  return format(message, `start it with the line "${header}"`);
}

/** A spec is stricter than honest_boot: a part's header must match its type, and the module lists belong to honest-paas. */
export function specPartFault(part: Part): Fault | undefined {
  const { content } = part;
  const fault = partFault(part);
  if (fault && fault.code !== "user_data.yaml") return fault;
  if (isJinja(content)) return jinja;
  if (!isCloudConfig(part))
    return /^#(!|cloud-boothook)/.test(content) ? undefined : format("is not a script", 'start it with "#!", or change content_type');
  if (!/^#cloud-config\s/.test(content)) return headerFault(content, "is not a cloud-config document", "#cloud-config");
  if (!readCloudConfig(content).keys?.some((key) => /^cloud_(init|config|final)_modules$/.test(key))) return fault;
  return {
    code: "user_data.modules",
    message: "overrides cloud-init's module list, which honest-paas needs to boot the node",
    fix: "remove cloud_init_modules, cloud_config_modules and cloud_final_modules",
  };
}

/** What may be intended, but usually is not. */
export function partRisk(part: Part): Fault | undefined {
  const { content } = part;
  const crlf = content.indexOf("\r\n");
  const lost = content.indexOf("\ufffd");
  if (crlf >= 0)
    return {
      code: "user_data.line_endings",
      message: `mixes line endings, and the carriage returns from line ${lineAt(content, crlf)} on reach the machine unchanged`,
      fix: "unless the script needs them, use either LF or CRLF throughout",
    };
  if (lost >= 0)
    return { code: "user_data.encoding", message: `has an undecodable character in line ${lineAt(content, lost)}`, fix: utf16Problem.fix };
  if (/^#cloud-boothook(?!\s*#!)/.test(content))
    return format("has no shebang line, so cloud-init cannot run it", 'add "#!/bin/sh" as the second line');
  return undefined;
}
