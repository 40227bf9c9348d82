// Checks the rules on a second core, while the main thread reads the log and checks its hashes, signatures and form.
import { on } from 'node:events';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { toRulesMessage, type AuditInput, type RulesMessage, type RulesResult } from '@jointly/audit';

export interface Batch {
  readonly messages: readonly RulesMessage[];
  readonly isLast: boolean;
}

const batchSize = 100;

/** The reader waits when it is this many batches ahead, so that a long log does not fill the memory. */
const maxUnanswered = 30;

/** Node.js would give new objects up to 192 MB. */
const resourceLimits = { maxYoungGenerationSizeMb: 24 };

/**
 * The main thread has no `resourceLimits`, so the first option stops its space for new objects from growing. Without the
 * second, V8 collects old garbage only when a heap has grown fourfold. Both apply to the whole process.
 */
const slowHeapGrowth = '--semi-space-growth-factor=1 --heap-growing-percent=50';
const usualHeapGrowth = '--semi-space-growth-factor=2 --heap-growing-percent=0';

export class RulesThread {
  private readonly worker: Worker;
  /** Reading an answer throws if the thread has failed. */
  private readonly answers: AsyncIterator<unknown[], undefined>;
  private messages: RulesMessage[] = [];
  private unansweredCount = 0;

  constructor(hasServerFigures: boolean) {
    this.worker = new Worker(join(__dirname, 'rules.worker.js'), { workerData: { hasServerFigures }, resourceLimits });
    this.answers = on(this.worker, 'message');
    // By the first answer, both threads have enough space for new objects.
    this.worker.once('message', () => setFlagsFromString(slowHeapGrowth));
  }

  async take(input: AuditInput, isIntact: boolean): Promise<void> {
    this.messages.push(toRulesMessage(input, isIntact));
    if (this.messages.length === batchSize) this.send({ isLast: false });
    if (this.unansweredCount > maxUnanswered) await this.readAnswer();
  }

  /** Call this after the last input. */
  async result(): Promise<RulesResult> {
    this.send({ isLast: true });
    while (this.unansweredCount > 1) await this.readAnswer();
    return (await this.readAnswer()) as RulesResult;
  }

  async close(): Promise<void> {
    await this.worker.terminate();
    setFlagsFromString(usualHeapGrowth);
  }

  private send({ isLast }: Pick<Batch, 'isLast'>): void {
    this.worker.postMessage({ messages: this.messages, isLast } satisfies Batch);
    this.messages = [];
    this.unansweredCount++;
  }

  private async readAnswer(): Promise<unknown> {
    const { value } = await this.answers.next();
    this.unansweredCount--;
    return value?.[0];
  }
}
