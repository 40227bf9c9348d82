import { Steps } from '../components';

export interface StageProgress {
  readonly stages: readonly string[];
  /** The index of the current stage. It is past the last one if all are complete, and -1 if the action failed. */
  readonly current: number;
  readonly timeLeft?: string | undefined;
}

/** The stages of a joint action, and the days left in the current one. */
export const StageBar = ({ stages, current, timeLeft }: StageProgress) => (
  <Steps steps={stages} current={current} note={timeLeft} />
);
