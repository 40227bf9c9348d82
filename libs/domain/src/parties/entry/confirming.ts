// A second person confirms or rejects a corrected name, registration number, or contact of a supplier.
import { recordAs } from '@jointly/kernel';
import { requiresOffice, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { partyStream } from './commands';
import { correctionFields, type CorrectionEvent, type HasCorrections } from '../../party-states/entry/corrections';

const { approval } = commandsIn<HasCorrections, CorrectionEvent, AssociationLookups, { readonly subjectId: string }>({
  stream: ({ association, data }) => partyStream({ association, data: { id: data.subjectId } }),
  lookups: withAssociation,
  allowed: [requiresOffice],
});

export const [ConfirmCorrection, RejectCorrection] = approval({
  fields: correctionFields,
  findProposal: ({ corrections }, { detail, correctionId }) =>
    corrections?.[detail]?.correctionId === correctionId ? corrections[detail] : noSuch('proposal'),
  approve: {
    type: 'ConfirmCorrection',
    description: 'Another person confirms a new name, or a supplier’s new telephone number or e-mail address.',
    decide: recordAs('CorrectionConfirmed'),
  },
  reject: {
    type: 'RejectCorrection',
    description:
      'Another person rejects a proposed name or contact, or its proposer takes it back. The previous one stays.',
    decide: recordAs('CorrectionRejected'),
  },
});
