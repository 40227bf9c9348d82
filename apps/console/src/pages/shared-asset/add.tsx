import { graphql } from '../../api/graphql';
import { CheckboxList, Form, Input, Stack } from '../../components';
import type { PageContent } from '../../frame';
import { isViewer, type MemberVisit } from '../../visit';
import { Cluster, loadClusters } from '../../parts/pickers/clusters';
import { KindFields, OwnerFields } from './details';
import { otherRules, RulesFields, usualRules } from './rules';
import { formPage } from '../../parts/page-content';

const document = graphql(`
  query Custodians {
    association {
      roles {
        role
        person {
          id
          name
        }
      }
    }
  }
`);

/** Adds a machine that members will share. */
export async function addMachine(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, who, query } = visit;
  const { association } = await query(document);
  const roles = association?.roles ?? [];
  const officers = roles.flatMap(({ person }) => person ?? []);
  // Nobody hands an asset over to their own firm. So an officer who is a member needs a second custodian.
  const custodians = roles.flatMap(({ role, person }) =>
    person && (isViewer(who, person) || (role === 'TREASURER' && who.me?.enterprises.length)) ? person : [],
  );
  const title = t('equipment.add');
  return formPage(
    { back: [linkTo('equipment'), t('equipment.title')], title, note: t('equipment.addHelp') },
    <Form
      mutation="registerAsset"
      values={otherRules(usualRules)}
      then={linkTo('equipment', '{id}')}
      submit={title}
      cancel={linkTo('equipment')}
    >
      <Input name="title" label={t('common.name')} />
      <KindFields />
      <Cluster of={await loadClusters(visit)} />
      <CheckboxList
        name="custodians"
        label={t('equipment.custodian')}
        hint={t('equipment.custodianHelp')}
        options={officers}
        ticked={custodians}
      />
      <details open={Boolean(visit.refused)}>
        <summary>{t('equipment.moreOnOwner')}</summary>
        <OwnerFields />
      </details>
      <details open={Boolean(visit.refused)}>
        <summary>{t('equipment.bookingRules')}</summary>
        <Stack>
          <RulesFields rules={usualRules} />
        </Stack>
      </details>
    </Form>,
  );
}
