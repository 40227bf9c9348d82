import type { AuditInput } from './input';

/** The SHA-256 of each paper that an event names. A hidden event names none. */
export const papersNamedIn = (evidence: AuditInput): string[] =>
  evidence.is === 'event' && evidence.entry.event
    ? [...evidence.entry.body.matchAll(/"sha256":"([0-9a-f]{64})"/g)].map(([, hash]) => hash!)
    : [];
