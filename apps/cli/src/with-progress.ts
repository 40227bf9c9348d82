import { terminalProgress } from '@jointly/terminal';

/** Shows a progress bar until `work` has ended. `work` says how many of the steps are done. */
export async function withProgress<Result>(
  label: string,
  steps: number | bigint,
  work: (onProgress: (done: number | bigint) => void) => Promise<Result>,
): Promise<Result> {
  const progress = terminalProgress();
  progress.begin(label, Number(steps));
  try {
    return await work((done) => progress.at(Number(done)));
  } finally {
    progress.end();
  }
}
