// Corrects the figures of a joint run while members can still join it.
import { recordAs } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import type { FieldValues } from '../../../../framework/schemas';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { runFigures } from '../../events';
import { refusal } from '../../refusals';
import { capacityRefusal, joiningIsOpen, onRun, runExists, runIsUnderway } from '../../rules/runs';
import { assetCommand } from '../asset-command';
import { runIdField } from './run';

const fields = { ...runIdField, ...runFigures };

/**
 * Once a member has joined, the estimate can't rise and the way of sharing the cost can't change, since the member
 * agreed to both. The unit of the capacity can't change either, since members gave their quantities in that unit.
 */
const keepsWhatMembersAgreedTo = onRun<FieldValues<typeof fields>>((run, { data }) => {
  if (run.participants.isEmpty()) return undefined;
  if (data.estimatedCost.minor > run.estimatedCost.minor) return refusal('RUN_WAS_JOINED', { field: 'estimatedCost' });
  if (data.capacity.unit !== run.capacity.unit)
    return refusal('WRONG_UNIT', { unit: run.capacity.unit, field: 'capacity' });
  return data.sharing === run.sharing ? undefined : refusal('RUN_WAS_JOINED', { field: 'sharing' });
});

export const CorrectRunTerms = assetCommand({
  type: 'CorrectRunTerms',
  description:
    'A coordinator corrects the figures of a run that members can still join. Once one has joined, the unit and the sharing stay, and the estimate can only fall. One person is enough: it binds no member that does not agree.',
  fields,
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    runExists,
    runIsUnderway,
    joiningIsOpen,
    onRun<FieldValues<typeof fields>>((_run, { data }) => capacityRefusal(data)),
    areValidAmounts('estimatedCost'),
    keepsWhatMembersAgreedTo,
  ],
  decide: recordAs('RunTermsCorrected'),
});
