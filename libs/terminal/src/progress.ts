import { SingleBar, Presets } from 'cli-progress';

/**
 * A progress bar on standard error, so that standard output contains only the result. Nothing is shown if nobody
 * watches the terminal.
 */
export interface Progress {
  /** Shows an empty bar. `title` is the text beside it, which says what is being done. */
  begin(title: string, steps: number): void;
  step(): void;
  /** Says how many steps are done. */
  at(done: number): void;
  end(): void;
}

export function terminalProgress(): Progress {
  const format = '{bar} {percentage}%  {title}';
  const bar = new SingleBar({ format, stream: process.stderr, hideCursor: true, clearOnComplete: true }, Presets.rect);
  return {
    begin: (title, steps) => bar.start(steps, 0, { title }),
    step: () => bar.increment(),
    at: (done) => bar.update(done),
    end: () => bar.stop(),
  };
}

const nothing = (): void => undefined;
export const silent: Progress = { begin: nothing, step: nothing, at: nothing, end: nothing };
