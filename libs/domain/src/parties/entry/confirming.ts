// A second person decides on another name of a person, or on another contact of a supplier.
import type { Static } from '@sinclair/typebox';
import { defineCommand, recordAs, type Command, type Policy } from '@jointly/kernel';
import { requiresOffice, type AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { objectSchema } from '../../framework/schemas';
import { decisionRefusal } from '../../parts/another-person';
import { partyStream } from './commands';
import { correctionFields, type CorrectionEvent, type HasCorrections } from './corrections';

const input = objectSchema(correctionFields);
type Decision = Static<typeof input>;
type DecisionRule = Policy<Decision, HasCorrections, AssociationLookups>;

const waiting = ({ corrections }: HasCorrections, { detail, correctionId }: Decision) =>
  corrections?.[detail]?.correctionId === correctionId ? corrections[detail] : undefined;

const deciderIsNotProposer: DecisionRule = ({ actor, data }, entry) =>
  decisionRefusal(actor, waiting(entry, data), noSuch('proposal'));

const isWaiting: DecisionRule = ({ data }, entry) => (waiting(entry, data) ? undefined : noSuch('proposal'));

const onCorrection = {
  stream: ({ association, data }: Pick<Command<Decision>, 'association' | 'data'>) =>
    partyStream({ association, data: { id: data.subjectId } }),
  lookups: withAssociation,
  input,
};

export const ConfirmCorrection = defineCommand<Decision, HasCorrections, AssociationLookups, CorrectionEvent>({
  ...onCorrection,
  type: 'ConfirmCorrection',
  description: 'Another person confirms a person’s new name, or a supplier’s new telephone number or e-mail address.',
  policies: [requiresOffice, deciderIsNotProposer],
  decide: recordAs('CorrectionConfirmed'),
});

export const RejectCorrection = defineCommand<Decision, HasCorrections, AssociationLookups, CorrectionEvent>({
  ...onCorrection,
  type: 'RejectCorrection',
  description:
    'Another person rejects a proposed name or contact, or its proposer takes it back. The previous one stays.',
  policies: [requiresOffice, isWaiting],
  decide: recordAs('CorrectionRejected'),
});
