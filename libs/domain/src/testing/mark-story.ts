import { days, later, type PersonId, type StreamId } from '@jointly/kernel';
import * as marks from '../kinds/quality-mark';
import type { MarkHolder, MarkLicence } from '../kinds/quality-mark';
import { qualityMarkStream } from '../framework/streams';
import { delegateOf, inspector, memberId } from './cast';
import { paper } from './parties';
import { Story, type AssociationSetting } from './story';
import { coordinator, idIn, testAssociation, type Answer } from './world';

const criteria = { requirements: 'Leather, stitched by hand.', years: 3, evidence: paper };

/**
 * Shoemakers apply for a quality mark. An inspector audits their products, and the coordinator decides. `does` sends a
 * command that must be accepted, and `tries` one that may be refused.
 */
export class MarkStory extends Story<'markId'> {
  readonly id: string;

  constructor(setting?: AssociationSetting) {
    super(setting);
    this.id = idIn(this.does(marks.SetUpQualityMark, { title: 'Made in the Medina', ...criteria }), 'markId');
  }

  /** This id is added to every command of the story. */
  override get named() {
    return { markId: this.id };
  }

  override get stream(): StreamId {
    return qualityMarkStream(testAssociation, this.id);
  }

  holder(member: number): MarkHolder {
    return marks.getMarkHolder(this.world.state(this.stream), memberId(member));
  }

  /** The status of a member's licence now, or in some days. */
  licence(member: number, inDays = 0): MarkLicence | undefined {
    return marks.licenceAt(this.holder(member).licences, later(this.world.now, days(inDays)));
  }

  wait(dayCount: number): this {
    this.world.now = later(this.world.now, days(dayCount));
    return this;
  }

  /** Issues a new version of the criteria, by which licences last for so many years. */
  renews(years: number): this {
    this.does(marks.ChangeMarkCriteria, { ...criteria, years });
    return this;
  }

  applies(member: number, products: string[] = ['Sandals'], criteriaVersion = 1): Answer {
    const enterpriseId = memberId(member);
    return this.tries(marks.ApplyForMark, { enterpriseId, products, criteriaVersion }, delegateOf(enterpriseId));
  }

  audits(member: number, subject: marks.MarkSubject, passed: boolean, more: object = {}, by = inspector): Answer {
    const found = { subject, passed, findings: 'Looked at ten pairs.', evidence: paper, ...more };
    return this.tries(marks.RecordMarkAudit, { enterpriseId: memberId(member), ...found }, by);
  }

  /** A member answers what an audit of its licence found. */
  answers(member: number): Answer {
    const enterpriseId = memberId(member);
    return this.tries(marks.AnswerMarkNotice, { enterpriseId, reply: 'A bad batch.' }, delegateOf(enterpriseId));
  }

  /** Another person approves the consequence of an audit. */
  decides(audit: Answer, by: PersonId = coordinator): Answer {
    return this.tries(marks.ApproveMarkDecision, this.idsOf(audit), by);
  }

  turnsDown(audit: Answer): Answer {
    return this.tries(marks.TurnDownMarkDecision, { ...this.idsOf(audit), reason: 'One pair in a hundred.' });
  }

  /** A member applies, passes the audit, and gets its licence. */
  licenses(member: number): this {
    this.applies(member);
    this.decides(this.audits(member, 'APPLICATION', true));
    return this;
  }

  /** The fields by which a decision names the audit that it is based on. */
  private idsOf({ events }: Answer) {
    const { enterpriseId, subject, auditId } = events.at(-1)!.data as Audited;
    return { enterpriseId, subject, auditId };
  }
}

type Audited = Extract<marks.QualityMarkEvent, { type: 'MarkAudited' }>['data'];
