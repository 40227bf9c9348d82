// Reads an honest log, and asks the verifier about forged copies of its commands. Verifying a whole log for each of the
// thousands of copies would take an hour, so each copy is judged in the place of the honest command.
import { mapValues, omit } from 'es-toolkit';
import { History, Rights, type Entry } from '@jointly/audit';
import { allCommands, allProposals, associationStream, confirmedPaperCommandId } from '@jointly/domain';
import { enterpriseStream, lookUp, offices, personStream } from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { readSentInput, systemActor } from '@jointly/kernel';
import type { DomainEvent, EnterpriseId, EventMetadata, PersonId, RecordedEvent, StreamId } from '@jointly/kernel';

type EventGroup = Parameters<Rights['judge']>[0];

const plainMember = 'person_plain' as PersonId;
const formerOfficer = 'person_former' as PersonId;

export interface Attempts {
  /** The types of the commands that were forged. */
  readonly commands: Set<string>;
  /** A command is forged once for each way in which it is recorded, such as waiting or approving a certain command. */
  readonly ways: Set<string>;
  /** The forgeries that gave no fault. */
  readonly passed: Set<string>;
}

export class Forger extends Rights {
  private readonly proposers = new Map<unknown, PersonId>();

  constructor(
    private readonly attempts: Attempts,
    private readonly states = new History(),
  ) {
    super(states);
  }

  read(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.judgeBefore(entry);
      if (!entry.event) continue;
      const event = this.states.upcast(entry.event);
      this.take(entry.sequence, event);
      this.states.add(event);
      if (event.type === 'AssociationFounded') this.addOutsiders(event);
    }
    this.finish();
  }

  override judge(group: EventGroup) {
    const [{ metadata }] = group.events;
    const { command = 'a deadline', actor, lookups = {} } = metadata;
    const types = new Set(group.events.map(({ type }) => type));
    const way = [command, actor === systemActor, ...Object.keys(lookups), ...types].join();
    if (!this.attempts.ways.has(way)) this.forge(group, command);
    this.attempts.ways.add(way);
    for (const event of group.events) {
      const proposal = lookUp(allProposals.opened, event);
      if (proposal) this.proposers.set(proposal.id, proposal.proposedById ?? actor);
    }
    return [];
  }

  private forge(group: EventGroup, command: string): void {
    const [fault] = super.judge(group).filter(({ harmless }) => !harmless);
    if (fault) throw new Error(`The honest ${command} has a fault: ${fault.says}`);
    this.attempts.commands.add(command);
    for (const [name, changes] of Object.entries(this.listForgeries(group))) {
      const events = group.events.map((event) => ({ ...event, metadata: { ...event.metadata, ...changes } }));
      // A new verifier has seen no earlier command, so it takes one without ids for that of an earlier release.
      const remarks = new Rights(this.states).judge({ ...group, events } as EventGroup);
      if (remarks.every(({ harmless }) => harmless)) this.attempts.passed.add(`${command} ${name}`);
    }
  }

  private listForgeries({ events }: EventGroup): Record<string, Partial<EventMetadata>> {
    const [{ metadata }] = events;
    const sent = readSentInput(metadata);
    const lookups = omit(metadata.lookups ?? {}, ['sent']);
    const { required = [] } = allCommands.find(({ type }) => type === metadata.command)?.input ?? {};
    const proposer = this.findProposer(events);
    return {
      'by a stranger': { actor: 'person_unknown' as PersonId },
      'by a stranger, without ids': { actor: 'person_unknown' as PersonId, lookups, authority: [] },
      'by a plain member': { actor: plainMember },
      'by a former officer': { actor: formerOfficer },
      ...(proposer && { 'by its proposer': { actor: proposer } }),
      ...(metadata.actor !== systemActor && { 'by the system': { actor: systemActor, lookups } }),
      ...(metadata.command !== 'LinkIdentity' && {
        'as LinkIdentity': { command: 'LinkIdentity', actor: plainMember },
      }),
      ...(sent &&
        required.some((field) => field.endsWith('Id') && field in sent) && {
          'with no ids': { lookups: { ...lookups, sent: {} } },
          'with other ids': { lookups: { ...lookups, sent: mapValues(sent, toOtherId) } },
        }),
    };
  }

  private findProposer(events: readonly RecordedEvent[]): PersonId | undefined {
    const approvals = events.flatMap(
      (event) => lookUp(allProposals.approved, event) ?? confirmedPaperCommandId(event) ?? [],
    );
    const ids = approvals.map((approval) => (typeof approval === 'string' ? approval : approval.partly));
    return this.proposers.get(ids[0]);
  }

  /** Adds a member that takes part in nothing, and a person who had every role and lost it. */
  private addOutsiders({ association, recordedAt: start }: RecordedEvent): void {
    const add = (stream: StreamId, ...events: DomainEvent[]) => {
      for (const event of events) this.states.add(cast.happened(stream, 0, event, {}, start));
    };
    for (const person of [plainMember, formerOfficer])
      add(personStream(association, person), cast.personRegistered(person));
    const enterpriseId = 'enterprise_plain' as EnterpriseId;
    add(
      enterpriseStream(association, enterpriseId),
      cast.enterpriseRegistered(enterpriseId),
      cast.memberAdmitted(enterpriseId),
      cast.delegateAppointed(plainMember, { enterpriseId, start, scopes: ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'] }),
    );
    for (const role of offices) {
      const granted = cast.roleGranted(formerOfficer, role);
      add(associationStream(association), granted, { ...granted, type: 'RoleRevoked' });
    }
  }
}

const toOtherId = <Value>(value: Value) => (typeof value === 'string' ? `other_${value}` : value);
