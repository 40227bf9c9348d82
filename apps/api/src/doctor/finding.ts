/** What a check has found. A warning or a failure also says what to do. */
export interface Finding {
  readonly level: 'ok' | 'warning' | 'failure';
  readonly text: string;
}

export const ok = (text: string): Finding => ({ level: 'ok', text });
export const warning = (text: string): Finding => ({ level: 'warning', text });
export const failure = (text: string): Finding => ({ level: 'failure', text });

/** The time limit of a check. It is longer than the timeouts for mail servers and buckets, whose errors say more. */
const longestCheckMs = 40_000;

/** Runs a check. If the check throws or takes too long, the finding is a failure. */
export async function runWithTimeLimit(
  check: () => Finding | Promise<Finding>,
  limitMs = longestCheckMs,
): Promise<Finding> {
  let timer: NodeJS.Timeout | undefined;
  const timeoutFinding = new Promise<Finding>((resolve) => {
    const text = `There was no answer in ${limitMs / 1_000} seconds. Check the address in the settings, and the firewall.`;
    timer = setTimeout(resolve, limitMs, failure(text));
  });
  try {
    return await Promise.race([check(), timeoutFinding]);
  } catch (error) {
    return failure((error as Error).message);
  } finally {
    clearTimeout(timer);
  }
}

/** Formats a finding as one line. Line breaks and control characters in its text become spaces. */
export const formatFinding = (subject: string, { level, text }: Finding): string =>
  `${level.padEnd(8)} ${subject.padEnd(15)} ${text.replace(/[\s\p{Cc}]+/gu, ' ')}`;
