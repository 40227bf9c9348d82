import type { Aggregate } from '@jointly/kernel';
import { ApplyForMark, ChangeMarkCriteria, EndApplicationOfLeaver, SetUpQualityMark } from './applying';
import { AnswerMarkNotice, ApproveMarkDecision, RecordMarkAudit, TurnDownMarkDecision } from './auditing';
import type { QualityMarkEvent } from './events';
import { evolveQualityMark, type QualityMarkState } from './state';

export { ApplyForMark, ChangeMarkCriteria, newMarkId, SetUpQualityMark } from './applying';
export * from './auditing';
export * from './events';
export * from './state';

/** A mark for members' products, with public criteria and a licence for each holder. */
export const qualityMark: Aggregate<QualityMarkState, QualityMarkEvent> = {
  category: 'qualityMark',
  initial: { status: 'ABSENT' },
  evolve: evolveQualityMark,
  commands: [
    SetUpQualityMark,
    ChangeMarkCriteria,
    ApplyForMark,
    RecordMarkAudit,
    AnswerMarkNotice,
    ApproveMarkDecision,
    TurnDownMarkDecision,
    EndApplicationOfLeaver,
  ],
};
