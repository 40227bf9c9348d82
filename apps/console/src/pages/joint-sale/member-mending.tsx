// The forms by which an officer records or corrects a member's promise, or excuses a shortfall. A promise says how much
// the member will deliver to a joint sale. A `part` has one member's promises and deliveries.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, SignedPaperInput } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { isCoordinator, useMemberVisit, useVisit } from '../../visit';
import { actsFor } from './deliveries';
import { findForGrade } from './grades';
import { PromiseFields } from './promise';
import type { OfSale, StaffData, StaffSale } from './staff.query';

type PartProps = OfSale & { readonly part: StaffSale['parts'][number] };

export const promiseMutation = ({ contract }: StaffSale) => (contract ? 'correctSalePromise' : 'promiseToSell');

/** The forms on one member's row. `isShort` says that the member has delivered less than it promised. */
export function MendPart({ sale, part, isShort }: PartProps & { readonly isShort: boolean }) {
  const isViewersOwnEnterprise = actsFor(useMemberVisit(), part.enterprise?.id);
  if (isViewersOwnEnterprise) return null;
  const isShortOrExcused = isShort || part.isExcused;
  return (
    <>
      {part.promised.length > 0 && <CorrectPromise sale={sale} part={part} />}
      {isShortOrExcused && maySend(sale, 'excuseSalePromise') && <Excuse sale={sale} part={part} />}
    </>
  );
}

/**
 * The form with which a coordinator records a member's first promise from a signed paper. Once the sale has a contract,
 * the promise is added as a correction.
 */
export function PromiseOnPaper({ sale, members }: Pick<StaffData, 'sale' | 'members'>) {
  const visit = useMemberVisit();
  const { t } = visit;
  const partsWithPromise = sale.parts.filter(({ promised }) => promised.length > 0);
  const idsWithPromise = new Set(partsWithPromise.map(({ enterprise }) => enterprise?.id));
  const options = members.filter(({ id }) => !idsWithPromise.has(id) && !actsFor(visit, id));
  const mutation = promiseMutation(sale);
  if (!isCoordinator(visit) || options.length === 0 || !maySend(sale, mutation)) return null;
  return (
    <MenuForm
      title={t('sale.promise.onPaper')}
      button={sale.contract ? undefined : 'plain'}
      mutation={mutation}
      values={{ saleId: sale.id, form: 'paper' }}
      submit={t('sale.promise.record')}
      done={t('sale.promise.recorded')}
    >
      {/* Unlike `blank`, an empty option keeps the check that nobody has entered this promise meanwhile. */}
      <Input
        name="enterpriseId"
        options={options.length > 1 ? { '': '–', ...visit.format.namesById(options) } : options}
        required
      />
      <PromiseFields sale={sale} promised={undefined} />
      <SignedPaperInput />
    </MenuForm>
  );
}

function CorrectPromise({ sale, part }: PartProps) {
  const { t } = useVisit();
  const mutation = promiseMutation(sale);
  if (!maySend(sale, mutation)) return null;
  return (
    <MenuForm
      title={t('sale.correct.promise')}
      mutation={mutation}
      values={{ saleId: sale.id, enterpriseId: part.enterprise?.id }}
      submit={t('mend.saveCorrection')}
      done={t('sale.correct.promiseDone')}
    >
      <small>{t('sale.correct.promiseHelp')}</small>
      <PromiseFields sale={sale} promised={part.promised} />
      {sale.terms.grades.map((grade, index) => (
        <RecordedFigure
          of={findForGrade(part.promised, grade)?.quantity}
          path={`promised.${index}.quantity.value`}
          unit={sale.item.unit}
        />
      ))}
      <SignedPaperInput />
    </MenuForm>
  );
}

/** The form that excuses a member for delivering less than it promised, or withdraws that excuse. */
function Excuse({ sale, part: { enterprise, isExcused } }: PartProps) {
  const { t } = useVisit();
  const title = t(isExcused ? 'sale.excuse.withdraw' : 'sale.excuse.title');
  return (
    <MenuForm
      title={title}
      isDangerous={isExcused}
      mutation="excuseSalePromise"
      values={{ saleId: sale.id, enterpriseId: enterprise?.id, isExcused: String(!isExcused) }}
      submit={isExcused ? title : t('sale.excuse.submit')}
    >
      {!isExcused && <small>{t('sale.excuse.help')}</small>}
      <Input
        name="cause"
        type="radio"
        options={t.labels('sale.excuse.causes', ['WEATHER', 'DISEASE', 'ILLNESS', 'VIOLENCE'])}
        required
      />
      <Input name="evidence" required />
    </MenuForm>
  );
}
