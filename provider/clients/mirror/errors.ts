/** An expected failure. The message states the problem and the fix, and is shown without a stack trace. */
export class MirrorFailed extends Error {}
