import { compact } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { CheckboxList, Condition, Hidden, Input, Stack, ThirdPersonNotes } from '../../components';
import type { PageContent } from '../../frame';
import { isViewer, type MemberVisit } from '../../visit';
import { Cluster, loadClusters } from '../../parts/pickers/clusters';
import { KindFields, OwnerFields } from './details';
import { buildHiddenRuleValues, PieceCountInput, RulesFields, usualRules } from './rules';
import { loadSuppliersForOfficer } from './set-up';
import { SetUpFields } from './set-up-fields';
import { bookValue } from '../../parts/joint-actions/book';
import { formPage } from '../../parts/page-content';
import { loadSuggestionToOpen, OpeningForm } from '../../parts/suggestions/opening';
import { listCurrentRoles } from '../../parts/members/current-roles';

const document = graphql(`
  query Custodians {
    association {
      roles {
        role
        end
        person {
          id
          name
        }
      }
    }
  }
`);

/** Loads the officers of the consortium that will own the machine (`book`), or else the officers of the association. */
async function loadOfficers(visit: MemberVisit) {
  const { book, query } = visit;
  if (book) return book.officers.map(({ office, ...person }) => ({ role: office, person }));
  return listCurrentRoles(visit, (await query(document)).association);
}

/** Shows the page that adds a machine, or another asset, that members will share. */
export async function addMachine(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, who, book } = visit;
  const roles = await loadOfficers(visit);
  const officers = compact(roles.map(({ person }) => person));
  // A custodian hands the asset over to members and takes it back. The viewer is proposed as custodian. Nobody hands an
  // asset over to their own firm, so the treasurer is proposed too if the viewer acts for a member.
  const actsForMember = Boolean(who.me?.enterprises.length);
  const custodianRoles = roles.filter(
    ({ role, person }) => isViewer(who, person) || (role === 'TREASURER' && actsForMember),
  );
  const custodians = compact(custodianRoles.map(({ person }) => person));
  const suppliers = await loadSuppliersForOfficer({ ...visit, firm: undefined });
  const title = t('equipment.add');
  return formPage(
    { back: [linkTo('equipment'), t('equipment.title')], title, note: t('equipment.addHelp') },
    <OpeningForm
      mutation="registerAsset"
      suggestion={await loadSuggestionToOpen(visit, 'MACHINE')}
      values={{ ...buildHiddenRuleValues(usualRules), ...bookValue(visit) }}
      then={linkTo('equipment', '{id}')}
      submit={title}
      cancel={linkTo('equipment')}
      notesAtFields={book ? [] : ['SET_UP']}
    >
      <SetUpFields
        name={<Input name="title" label={t('common.name')} />}
        pieceCount={<PieceCountInput />}
        currency={who.association?.currency ?? ''}
        suppliers={suppliers?.nodes}
        isOfConsortium={Boolean(book)}
      >
        <details open={Boolean(visit.refused)}>
          <summary>{t('equipment.setUp.meter')}</summary>
          <Stack>
            <KindFields />
            <div class="unless-planned">
              <Condition choice={t('equipment.origins.plan')} isExcluded />
              <Input name="reading" />
            </div>
          </Stack>
        </details>
        <Cluster of={await loadClusters(visit)} />
        <CheckboxList
          name="custodians"
          label={t('equipment.custodian')}
          hint={t('equipment.custodianHelp')}
          options={officers}
          ticked={custodians}
        />
        {book ? (
          <Hidden values={{ 'owner.kind': 'CONSORTIUM' }} />
        ) : (
          <details open={Boolean(visit.refused)}>
            <summary>{t('equipment.moreOnOwner')}</summary>
            <OwnerFields />
            <ThirdPersonNotes rule="SET_UP" />
          </details>
        )}
        <details open={Boolean(visit.refused)}>
          <summary>{t('equipment.bookingRules')}</summary>
          <Stack>
            <RulesFields rules={usualRules} />
          </Stack>
        </details>
      </SetUpFields>
    </OpeningForm>,
  );
}
