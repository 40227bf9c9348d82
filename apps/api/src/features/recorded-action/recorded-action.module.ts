import { Module } from '@nestjs/common';
import { recordedAction } from '@jointly/domain';
import { directory, recordedActions, recordedActionShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { entityQuery } from '../../core/entities/entity-registry';
import { RegisterEntities } from '../../core/entities/register-entities';
import { collectFields } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { RegisterKind } from '../joint-actions/kinds';
import { importPastActions } from './import/import.mutations';
import { pastActionList } from './import/preview.fields';
import { recordedActionKind } from './kind';
import * as memberDebtFields from './member-debts.fields';
import * as proofFields from './proof.fields';
import * as recordFields from './record.fields';
import { recordMutation, returns } from './record.mutations';
import * as openingFields from './repeats/opening.fields';
import * as similarFields from './repeats/similar.fields';
import * as shareFields from './shares.fields';
import { recordThirdPerson } from './third-person.fields';
import { waitingResults } from './waiting-results.fields';
import { splitShares } from './split/shares.fields';
import { splitMutation } from './split/split.mutations';
import { checkOfSplit, splitsToCheck } from './split/checks.fields';
import { refusedPayerIds, refuseSplits, remindDebtor } from './split/partners.fields';

/** Two officers record a joint action that has happened. */
@Module({
  providers: [
    recordMutation,
    splitMutation,
    splitShares,
    splitsToCheck,
    checkOfSplit,
    refusedPayerIds,
    refuseSplits,
    remindDebtor,
    importPastActions,
    pastActionList,
    recordThirdPerson,
    waitingResults,
    ...collectFields(memberDebtFields, proofFields, recordFields, shareFields, openingFields, similarFields),
  ],
})
@RegisterCommands(recordedAction, returns)
@RegisterKind(recordedActionKind)
@RegisterEntities({
  shape: recordedActionShape,
  is: JointAction,
  idPrefix: 'recorded',
  linkedAs: ['recordedAction'],
  query: entityQuery([recordedActions, directory], recordFields.recordsShownTo),
  description: 'The recorded action with this id. Null if there is none that the viewer may see.',
})
export class RecordedActionModule {}
