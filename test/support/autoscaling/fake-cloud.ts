// A cloud of elastic machines in memory, with the faults that the port allows a real one.
import type { Clock } from "../../../provider/base/clock.js";
import type { CloudFailure, CloudMachine, CloudResult, MachineCloud } from "../../../provider/clouds/shared/machines.js";

export interface FakeMachine extends CloudMachine {
  readonly userData: string;
  readonly image: string;
  state: CloudMachine["state"];
  deletedAt?: number;
}

const refuse = (kind: CloudFailure["kind"], message: string): CloudResult<never> => ({ ok: false, failure: { kind, message } });

export class FakeCloud implements MachineCloud {
  /** Every machine that was ever created. */
  readonly created: FakeMachine[] = [];
  /** Until a new machine is listed, and a deleted one is gone. */
  lagMs = 0;
  /** Whether a repeated request finds a machine that is not listed yet. Nova's does not. */
  idempotent = true;
  readonly soldOut = new Set<string>();
  readonly retired = new Set<string>();
  /** For the next machines, in order. */
  readonly addresses: string[] = [];
  /** Whether a lack of capacity shows only in the list, as in Nova. */
  failsLate = false;
  private readonly terminated: CloudMachine[] = [];
  down: CloudFailure["kind"] | null = null;

  constructor(private readonly clock: Clock) {}

  /** Those that cost money. */
  get existing(): readonly FakeMachine[] {
    return this.created.filter(({ deletedAt }) => deletedAt === undefined || this.clock.now() < deletedAt + this.lagMs);
  }

  private get listed(): readonly FakeMachine[] {
    return this.existing.filter(({ createdAt }) => this.clock.now() >= createdAt + this.lagMs);
  }

  create: MachineCloud["create"] = async (wanted) => {
    if (this.down) return refuse(this.down, "the cloud is down");
    const before = (this.idempotent ? this.existing : this.listed).find(({ name }) => name === wanted.name);
    if (before) return { ok: true, value: { ...before } };
    if (this.retired.has(wanted.instanceType)) return refuse("rejected", `${wanted.instanceType} is deprecated`);
    const soldOut = this.soldOut.has(wanted.instanceType);
    if (soldOut && !this.failsLate) return refuse("no-capacity", "sold out");
    const n = this.created.length + 1;
    const state = soldOut
      ? ({ state: "failed", failure: { kind: "no-capacity", message: "sold out" } } as const)
      : ({ state: "running" } as const);
    const address = this.addresses.shift() ?? `10.0.${n >> 8}.${n & 255}`;
    const made = { ...wanted, ...state, id: `i-${n}`, address, createdAt: this.clock.now() };
    this.created.push(made);
    return { ok: true, value: { ...made } };
  };

  list: MachineCloud["list"] = async () =>
    this.down
      ? refuse(this.down, "the cloud is down")
      : { ok: true, value: [...this.listed, ...this.terminated].map((machine) => ({ ...machine })) };

  delete: MachineCloud["delete"] = async ({ id }) => {
    if (this.down) return refuse(this.down, "the cloud is down");
    this.terminate(id);
    return { ok: true, value: undefined };
  };

  describeType: MachineCloud["describeType"] = async (type) => {
    const [cpus = 2, memoryMib = 4096, gpus = 0] = type.match(/\d+/g)?.map(Number) ?? [];
    return { ok: true, value: { cpus, memoryMib, gpus, architecture: "amd64", rootDiskGib: null } };
  };

  /** With `failure`, the list keeps the machine, as EC2's does. */
  terminate(id: string, failure?: CloudFailure): void {
    const machine = this.existing.find((one) => one.id === id);
    if (machine && failure) this.terminated.push({ ...machine, state: "terminated", failure });
    if (machine) Object.assign(machine, { state: "deleting", deletedAt: machine.deletedAt ?? this.clock.now() });
  }
}
