// `/splits/new`: "I paid, split it". Once it is sent, a split is a record and has that page. `/splits/check` is for officers.
import { readParameter } from '../../address/parameters';
import { graphql } from '../../api/graphql';
import { Button, Checkbox, Hidden, Input, MutationForm, Notice, Row } from '../../components';
import { route, type Page } from '../../page';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { formPage, withHeader } from '../../parts/page-content';
import { loadMemberNames } from '../../parts/pickers/member-names';
import { answerScript, askButton, AsTyped } from '../../parts/records/live-form';
import { findOwnFirm } from '../../parts/suggestions/suggestion';
import { useMemberVisit } from '../../visit';
import { loadOwnSplit } from './earlier';
import { RareFields, WhoShares, type SplitProps } from './rows';
import { loadOutputs } from './shares';
import { beginForm, findReplacedId, prepareForm } from './shown-form';
import { checkPage } from './check';

const limitDocument = graphql(`
  query SplitLimit {
    association {
      rules {
        costLimit {
          amount
          currency
        }
      }
    }
  }
`);

const splitForm: Page = async (visit) => {
  const { t, linkTo } = visit;
  const firm = findOwnFirm(visit);
  if (!firm) return undefined;
  if (visit.form?.get('ask') === 'outputs') return answerScript(await loadOutputs(visit, visit.form));
  const correctedId = readParameter(visit, 'corrects');
  const id = correctedId || readParameter(visit, 'from');
  const earlier = await loadOwnSplit(visit, firm, id);
  if (id && !earlier) return undefined;
  const setting = { ...(await loadMemberNames(visit)), firm, corrected: correctedId ? earlier : undefined };
  if (!visit.who.association?.rules?.membersMayStart && !findReplacedId(setting))
    return withHeader({ title: t('split.start') }, <Notice>{t('split.form.turnedOff')}</Notice>);
  const { form, reasons } = prepareForm(visit, visit.form ?? (await beginForm(visit, setting, earlier)), setting);
  const { association } = await visit.query(limitDocument);
  const note = association && t('split.form.limit', { limit: visit.format.money(association.rules.costLimit) });
  return formPage(
    correctedId
      ? {
          title: t(readParameter(visit, 'refund') ? 'split.refund' : 'split.form.correct'),
          back: [linkTo('recorded', id), earlier?.title ?? t('split.badge')],
        }
      : { title: t('split.start'), note, back: [linkTo(), t('navigation.to.home')] },
    <AsTyped refused={{ form, reasons }}>
      <SplitForm form={form} setting={setting} outputs={await loadOutputs(visit, form)} />
    </AsTyped>,
  );
};

export const splits = route({ new: splitForm, check: checkPage });

const longestText = 200;

function SplitForm(props: SplitProps) {
  const { t, who, linkAs } = useMemberVisit();
  const { firm, corrected } = props.setting;
  const currency = who.association?.currency ?? '';
  const isAtOnce =
    Boolean(who.association?.rules?.splitsAtOnce) &&
    (!findReplacedId(props.setting) || Boolean(corrected?.isUnchecked));
  const next = corrected?.phase === 'RECORDED' ? 'split.form.afterCorrection' : 'split.form.next';
  return (
    <MutationForm
      class="form"
      mutation="splitExpense"
      values={{ enterpriseId: firm.id, corrects: findReplacedId(props.setting) }}
      then={linkAs(firm.id, 'recorded', '{id}')}
    >
      {/* The Enter key presses the first button, which searches and calculates. */}
      <button {...askButton} value="update" class="hide" tabIndex={-1} aria-hidden />
      <Hidden values={{ 'notice.saysWhoApproves': 'true' }} />
      <Input name="title" label={t('recorded.form.title', { kind: 'PURCHASE' })} maxLength={longestText} />
      <div class="pair">
        <Input name="paid" currency={currency} label={t('split.form.paid', { currency })} />
        <Input name="happenedAt" day="start" label={t('recorded.form.happenedAt', { kind: 'PURCHASE' })} />
      </div>
      {corrected && (
        <Input
          name="refund"
          currency={currency}
          label={t('split.form.refund', { currency })}
          hint={t('split.form.refundHint')}
        />
      )}
      <WhoShares {...props} />
      <RareFields {...props} />
      <Input name="partyName" label={t('split.form.shop')} maxLength={longestText} />
      <EarlierPaper of={corrected?.evidence} label={t('split.form.receipt')} removal={t('split.form.removeReceipt')} />
      <Checkbox name="showsReceipt">{t('split.form.showsReceipt')}</Checkbox>
      <Input name="payTo" label={t('split.form.payTo')} hint={t('split.form.payToHint')} maxLength={longestText} />
      <small>{t(next, { isAtOnce: String(isAtOnce) })}</small>
      <Row>
        <Button look="primary">
          {t(corrected ? (isAtOnce ? 'common.save' : 'common.sendForApproval') : 'split.form.send')}
        </Button>
        <button {...askButton} value="update" class="without-script">
          {t('recorded.form.calculate')}
        </button>
      </Row>
    </MutationForm>
  );
}
