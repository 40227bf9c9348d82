import type { Aggregate } from '@jointly/kernel';
import { collectCommands } from '../../framework/collect';
import * as applying from './applying';
import * as auditing from './auditing';
import * as editing from './editing';
import type { QualityMarkEvent } from './events';
import { evolveQualityMark, type QualityMarkState } from './state';
import { WithdrawMarkLicence } from './withdrawing';

export { ApplyForMark, CallOffQualityMark, ChangeMarkCriteria, newMarkId, SetUpQualityMark } from './applying';
export * from './auditing';
export { EditMarkProducts, EditMarkRequirements } from './editing';
export * from './events';
export * from './state';
export * from './withdrawing';

/** A mark for members' products, with public criteria and a licence for each holder. */
export const qualityMark: Aggregate<QualityMarkState, QualityMarkEvent> = {
  category: 'qualityMark',
  initial: { status: 'ABSENT' },
  evolve: evolveQualityMark,
  commands: collectCommands({ ...applying, ...auditing, ...editing, WithdrawMarkLicence }, [
    'SetUpQualityMark',
    'ChangeMarkCriteria',
    'ApplyForMark',
    'RecordMarkAudit',
    'AnswerMarkNotice',
  ]),
};
