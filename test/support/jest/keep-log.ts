const { serverLog } = globalThis as { serverLog?: { write(text: string | Buffer): void } };

/** Keeps what a program logs, to show it if the test fails (see server-log.cjs). Outside Jest, it is shown at once. */
export const keepLog = (text: string | Buffer): void => void (serverLog ?? process.stderr).write(text);
