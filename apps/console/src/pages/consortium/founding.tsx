import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Field, FoldedForm, MutationForm, NumberField, SelectByName, EvidenceField } from '../../forms';
import { keepsBooks, useVisit, type MemberVisit } from '../../visit';
import { Rate, rateOf } from '../exchange';
import { membersByName } from '../parties/members-by-name';

export const foundingFields = graphql(`
  fragment FoundingFields on Consortium {
    id
    title
    phase
    currency
    exchange {
      currency
      rate
      source
    }
    statutesVersion
    signatures {
      shares
      enterprise {
        id
        name
      }
    }
    rules {
      rule
      value
      clause
    }
    law {
      rule
      value
      clause
    }
    viewerActions(enterpriseId: $firm) {
      command
      refusal {
        code
      }
    }
  }
`);

type Founding = ResultOf<typeof foundingFields>;
type Members = Awaited<ReturnType<typeof membersByName>>;

/**
 * The members whose signature a coordinator can record from a paper, while statutes are signed. Empty if the viewer
 * acts for an enterprise, which is `visit.firm`.
 */
export const signersFor = async (visit: MemberVisit, { phase }: Founding): Promise<Members> =>
  isSigning(phase) && !visit.firm && visit.who.me?.roles.includes('COORDINATOR') ? membersByName(visit) : [];

const isSigning = (phase: Founding['phase']): boolean => phase === 'PROPOSED' || phase === 'SIGNING';

interface FoundingProps {
  readonly of: Founding;
  readonly members: Members;
}

/** The statutes and who signed them, with the forms to sign, to found the consortium and to register it. */
export function FoundingSteps({ of, members }: FoundingProps) {
  const { t, who } = useVisit() as MemberVisit;
  const isOpen = isSigning(of.phase);
  return (
    <>
      {maySend(of, 'foundConsortium') && (
        <section>
          <h2>{t('consortium.steps.foundConsortium.title')}</h2>
          <MutationForm mutation="foundConsortium" values={{ consortiumId: of.id }}>
            <button class="do">{t('consortium.steps.foundConsortium.submit')}</button>
          </MutationForm>
        </section>
      )}
      {of.phase === 'FOUNDED' && who.me?.roles.includes('COORDINATOR') && <Register id={of.id} />}
      <Statutes of={of} isOpen={isOpen} />
      {isOpen && <Sign of={of} members={members} />}
    </>
  );
}

/**
 * The rules of the statutes and, where they have none, those of the law. `exchange` is set if the amounts in the
 * statutes are in another currency than the association's.
 */
function Statutes({ of, isOpen }: { readonly of: Founding; readonly isOpen: boolean }) {
  const visit = useVisit();
  const { t } = visit;
  const { id: consortiumId, statutesVersion, rules, law, exchange, currency } = of;
  const ownRules = new Set(rules.map(({ rule }) => rule));
  return (
    <details open={isOpen}>
      <summary>{t('consortium.statutes.title')}</summary>
      {exchange && <p>{rateOf(visit, exchange, { of: currency, named: exchange.currency })}</p>}
      {exchange && maySend(of, 'draftStatutes') && (
        <FoldedForm
          title={t('purchase.exchange.correct')}
          mutation="draftStatutes"
          values={{ consortiumId, statutesVersion, 'exchange.currency': exchange.currency }}
          class="line"
        >
          <Rate of={currency} named={exchange.currency} required />
          <button>{t('common.save')}</button>
        </FoldedForm>
      )}
      <ul class="rows">
        {[...rules, ...law.filter(({ rule }) => !ownRules.has(rule))].map(({ rule, value, clause }) => (
          <li>
            <span>
              {t(`consortium.statutes.rules.${rule}`)}
              <small>{clause}</small>
            </span>
            <b>{value}</b>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Sign({ of, members }: { readonly of: Founding; readonly members: Members }) {
  const visit = useVisit() as MemberVisit;
  const { t, format, firm } = visit;
  const { id: consortiumId, statutesVersion, signatures } = of;
  const signerIds = new Set(signatures.map(({ enterprise }) => enterprise?.id));
  const otherMembers = members.filter(({ id }) => !signerIds.has(id));
  const maySign = firm ? maySend(of, 'signStatutes') : otherMembers.length > 0;
  return (
    <section>
      {/* Members see only their own signature, so its number would be wrong for them. */}
      <h2>
        {keepsBooks(visit)
          ? t('consortium.sign.signedCount', { count: signatures.length })
          : t('consortium.sign.title')}
      </h2>
      <ul class="rows">
        {signatures.map(({ enterprise, shares }) => (
          <li>
            <span>{enterprise?.name ?? t('common.erasedName')}</span>
            <b>{format.number(shares)}</b>
          </li>
        ))}
      </ul>
      {maySign && (
        <MutationForm
          mutation="signStatutes"
          values={{ consortiumId, statutesVersion, enterpriseId: firm?.id }}
          class="line"
        >
          {!firm && <SelectByName name="enterpriseId" label={t('purchase.fields.member')} of={otherMembers} />}
          <NumberField
            name="shares"
            label={t('consortium.sign.shares')}
            inputMode="numeric"
            size={4}
            value="1"
            required
          />
          {!firm && <EvidenceField required />}
          <button class="do">{firm ? t('consortium.sign.submit', { firm: firm.name }) : t('common.save')}</button>
          <p class="small wide">{t('consortium.sign.help')}</p>
        </MutationForm>
      )}
      {firm && signerIds.has(firm.id) && maySend(of, 'leaveConsortium') && (
        <MutationForm mutation="leaveConsortium" values={{ consortiumId, enterpriseId: firm.id }}>
          <button class="link">{t('consortium.sign.withdraw')}</button>
        </MutationForm>
      )}
    </section>
  );
}

function Register({ id }: { readonly id: string }) {
  const { t } = useVisit();
  return (
    <section>
      <h2>{t('consortium.register.title')}</h2>
      <MutationForm mutation="registerConsortium" values={{ consortiumId: id }} class="line">
        <Field name="registrationNumber" label={t('consortium.register.number')} size={20} required />
        <EvidenceField label={t('consortium.register.extract')} required />
        <button class="do">{t('consortium.register.submit')}</button>
      </MutationForm>
    </section>
  );
}
