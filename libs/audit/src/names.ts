import type { AuditInput } from './input';

/** Names by id. They are encrypted in the log, so only those that were read with their key are known. */
export class Names {
  private readonly byId = new Map<string, string>();
  readonly all: ReadonlyMap<string, string> = this.byId;

  /** Remembers the name if the input is a decrypted ("opened") name. Any other input is ignored. */
  take(input: AuditInput): void {
    if (input.is !== 'opened') return;
    const { enterpriseId, personId, supplierId } = input.event.data;
    this.byId.set((enterpriseId ?? personId ?? supplierId) as string, input.name);
  }

  /** Returns the name, or the id itself if the name is unknown. */
  readonly of = (id: string): string => this.byId.get(id) ?? id;
}
