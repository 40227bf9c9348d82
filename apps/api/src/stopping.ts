// Decides what happens when the process has to stop.
let stop = (): void => process.exit(0);

/** Sets the function that is called on a signal to stop. Until one is set, a signal ends the process at once. */
export const onStop = (handler: () => void): void => {
  stop = handler;
};

// The first process of a container ignores signals that it has no handler for, so there is always one.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop());

// This happens when `jointly start`, which runs the server, has ended. The server would otherwise go on, and keep its
// port and its data directory.
process.once('disconnect', () => stop());
