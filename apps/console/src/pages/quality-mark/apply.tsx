// The forms with which a member applies for a quality mark. A member whose application is approved gets a licence to
// use the mark on its products. The hidden field `form` tells apart the forms that share a mutation.
import { maySend } from '../../api/mutations';
import { Card, Form, Input, MenuForm, Notice, Row, showsNextRow, SignedPaperInput } from '../../components';
import type { Holder, Mark } from './query';
import { useMemberVisit, useVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';

interface OfMark {
  readonly mark: Mark;
}

/**
 * Builds the hidden values that name the mark and the latest version of its criteria. Versions are numbered from 1, so
 * the count of versions is the number of the latest.
 */
const buildMarkValues = ({ id, criteria }: Mark) => ({ markId: id, criteriaVersion: criteria.length });

const emptyProductRows = 10;

function ProductFields({ products = [] }: { readonly products?: readonly string[] | undefined }) {
  const { t } = useVisit();
  return [...products, ...Array<undefined>(emptyProductRows)].map((product, index) => (
    <fieldset>
      <Input
        name={`products.${index}`}
        label={t('qualityMark.product', { number: index + 1 })}
        value={product}
        placeholder={showsNextRow}
        required={index === 0}
      />
    </fieldset>
  ));
}

/** The forms by which a member applies for the mark, renews it, answers findings, or gives it up. */
export function Apply({ mark }: OfMark) {
  const { t, format, firm } = useMemberVisit();
  if (!firm || !maySend(mark, 'applyForMark')) return null;
  const holder = mark.holders.find(({ enterprise }) => enterprise?.id === firm.id);
  const application = holder?.application;
  const values = { ...buildMarkValues(mark), enterpriseId: firm.id };
  const holdsLicence = holder?.standing === 'VALID' || holder?.standing === 'SUSPENDED';
  const notice = holder && findOpenNotice(holder, format.now);
  const newApplicationTitle = holdsLicence ? 'qualityMark.apply.renew' : 'qualityMark.apply.title';
  const look = holdsLicence ? 'plain' : 'primary';
  const withdrawalTitle = t(application ? 'qualityMark.apply.withdraw' : 'qualityMark.apply.giveUp');
  return (
    <>
      {application && (
        <Notice tone="wait">
          {t(application.isChecked ? 'qualityMark.waitsForDecision' : 'qualityMark.waitsForCheck')}
        </Notice>
      )}
      {notice && maySend(mark, 'answerMarkNotice') && (
        <Card title={t('qualityMark.answer.title', { day: format.day(notice.decidableAt) })}>
          <p>{notice.findings}</p>
          <Form
            mutation="answerMarkNotice"
            values={values}
            submit={t(notice.reply ? 'qualityMark.answer.edit' : 'qualityMark.answer.submit')}
          >
            <Input name="reply" type="textarea" label={t('qualityMark.answer.reply')} value={notice.reply} />
          </Form>
        </Card>
      )}
      <Row>
        <MenuForm
          title={t(application ? 'qualityMark.apply.edit' : newApplicationTitle)}
          button={application ? undefined : look}
          mutation="applyForMark"
          values={values}
          submit={t('qualityMark.apply.submit')}
          done={application ? t('qualityMark.apply.edited') : undefined}
        >
          <p>{mark.criteria.at(-1)?.requirements}</p>
          <small>{t('qualityMark.apply.help')}</small>
          {holdsLicence && <small>{t('qualityMark.editLicence.askOfficer')}</small>}
          <ProductFields products={(application ?? holder?.licences.at(-1))?.products} />
        </MenuForm>
      </Row>
      {/* Without products, the mutation withdraws the application or gives the licence up. */}
      {(holdsLicence || application) && (
        <MenuForm
          title={withdrawalTitle}
          mutation="applyForMark"
          values={{ ...values, form: 'giveUp' }}
          done={t(application ? 'qualityMark.apply.withdrawn' : 'qualityMark.apply.givenUp')}
          isDangerous
        />
      )}
    </>
  );
}

/** The form by which a coordinator applies for one of `members`, with that member's signed paper. */
export function ApplyOnPaper({ mark, members }: OfMark & { readonly members: readonly Named[] }) {
  const { t } = useVisit();
  // An application that exists is edited in its row.
  const applicantIds = mark.holders.filter(({ application }) => application).map(({ enterprise }) => enterprise?.id);
  const candidates = members.filter(({ id }) => !applicantIds.includes(id));
  if (candidates.length === 0) return null;
  return (
    <MenuForm
      title={t('qualityMark.apply.onPaper')}
      button="plain"
      mutation="applyForMark"
      values={{ ...buildMarkValues(mark), form: 'paper' }}
      submit={t('qualityMark.apply.submit')}
    >
      <p>{mark.criteria.at(-1)?.requirements}</p>
      <small>{t('qualityMark.apply.help')}</small>
      <Input name="enterpriseId" options={candidates} />
      <ProductFields />
      <SignedPaperInput />
    </MenuForm>
  );
}

interface EditProps extends OfMark {
  readonly enterpriseId: string;
  readonly products: readonly string[];
}

/** The form by which a coordinator changes the products of a member's application, from the member's signed paper. */
export function EditOnPaper({ mark, enterpriseId, products }: EditProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('qualityMark.apply.edit')}
      mutation="applyForMark"
      values={{ ...buildMarkValues(mark), enterpriseId, form: 'edit' }}
      submit={t('mend.saveCorrection')}
      done={t('qualityMark.apply.edited')}
    >
      <ProductFields products={products} />
      <SignedPaperInput />
    </MenuForm>
  );
}

/**
 * Finds a notice to which the member can still reply. A notice is an audit after which the licence may be suspended or
 * revoked. The member can reply until `decidableAt`.
 */
function findOpenNotice({ audits }: Holder, now: string) {
  for (const audit of audits ?? []) {
    const { decision, isOpen, decidableAt } = audit;
    const isAgainstMember = decision === 'SUSPEND' || decision === 'REVOKE';
    if (isAgainstMember && isOpen && decidableAt && decidableAt > now) {
      return { findings: audit.findings, reply: audit.reply, decidableAt };
    }
  }
  return undefined;
}
