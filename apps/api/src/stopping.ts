// Decides what happens when the process has to stop.
let stop = (): void => process.exit(0);

/**
 * Replaces the function that is called on a signal. Before the first call, the process ends at once, and nothing is
 * lost.
 */
export const onStop = (handler: () => void): void => {
  stop = handler;
};

// The first process of a container ignores signals that it has no handler for, so there is always one.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop());

// This happens when `jointly start`, which runs the server, has ended. The server would otherwise go on, and keep its
// port and its data directory.
process.once('disconnect', () => stop());
