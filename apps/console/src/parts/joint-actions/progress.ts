/** How far a joint action has come. */
export interface StageProgress {
  readonly stages: readonly string[];
  /** The index of the current stage. It is past the last one if all are complete, and -1 if the action failed. */
  readonly current: number;
  /** When the current stage ends. */
  readonly dueAt?: string | null | undefined;
}
