/** Environment variables. Code takes them as an argument, so that a test or a tenant's run can have its own. */
export type Environment = Readonly<Record<string, string | undefined>>;
