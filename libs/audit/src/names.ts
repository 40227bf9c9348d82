import type { AuditInput } from './input';

/** Names by id. They are encrypted in the log, so only those that were read with their key are known. */
export class Names {
  private readonly byId = new Map<string, string>();

  take(evidence: AuditInput): void {
    if (evidence.is !== 'opened') return;
    const { enterpriseId, personId, supplierId } = evidence.event.data;
    this.byId.set((enterpriseId ?? personId ?? supplierId) as string, evidence.name);
  }

  /** Returns the name, or the id itself if the name is unknown. */
  readonly of = (id: string): string => this.byId.get(id) ?? id;
}
