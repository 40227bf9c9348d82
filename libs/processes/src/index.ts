// Work that follows from events: deadlines, commands on other streams, and erasures.
export { advance, ControlledClock } from './controlled-clock';
export { Consequences, hasConsequences } from './consequences';
export { erasure } from './erasure';
export type { ProcessStatus } from './follower';
export { ownFirst } from './own-first';
export { prepareNewProcesses } from './prepare';
export { createManagerProcess, type Process, type ProcessManager } from './process';
export { ProcessDatabase } from './process-database';
export { startProcesses, type RunningProcesses } from './run';
export { Timers, type TimersOptions } from './timers';
export type { AwaitReadModels } from './portions';
export { resumingTimers } from './reopening';
