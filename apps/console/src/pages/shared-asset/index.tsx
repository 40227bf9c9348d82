import { graphql } from '../../api/graphql';
import { PageHeader } from '../../frame';
import type { Page } from '../../page';
import { addMachine } from './add';
import { asset } from './asset';

const document = graphql(`
  query Equipment {
    sharedAssets(first: 100) {
      nodes {
        id
        title
        phase
      }
    }
  }
`);

/** `/equipment`: all shared assets, one of them, or the form to add a machine. */
export const equipment: Page = async (visit, id) => {
  const { t, linkTo, linkAs, firm } = visit;
  const isCoordinator = visit.who.me?.roles.includes('COORDINATOR');
  if (id === 'new') return isCoordinator ? addMachine(visit) : undefined;
  if (id !== undefined) return asset(visit, id);
  const { sharedAssets } = await visit.query(document, {});
  const all = sharedAssets?.nodes ?? [];
  return {
    title: t('frame.tabs.equipment'),
    body: (
      <>
        <PageHeader title={t('frame.tabs.equipment')} />
        {all.length === 0 ? (
          <p>{t('equipment.empty')}</p>
        ) : (
          <ul class="rows large">
            {/* Unlike `linkTo`, `linkAs` opens the asset for the firm even if the person also has a role. */}
            {all.map(({ id: assetId, title, phase }) => (
              <li>
                <a href={linkAs(firm?.id, 'equipment', assetId)}>{title}</a>
                <span>{t(`equipment.phases.${phase}`)}</span>
              </li>
            ))}
          </ul>
        )}
        {isCoordinator && (
          <section class="line">
            <a class={all.length === 0 ? 'button do' : 'button'} href={linkTo('equipment', 'new')}>
              {t('equipment.add')}
            </a>
          </section>
        )}
      </>
    ),
  };
};
