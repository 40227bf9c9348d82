// The settings page for the keys with which other programs read the association's events.
import { graphql, type ResultRow } from '../../api/graphql';
import {
  Card,
  CheckboxList,
  EmptyState,
  Field,
  Input,
  MenuForm,
  Notice,
  Stack,
  Table,
  type Tone,
} from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, useVisit, useMemberVisit, type MemberVisit } from '../../visit';
import { settingsPage } from './header';

const document = graphql(`
  {
    programKeys {
      id
      name
      scopes
      endsAt
      status
      lastUsedAt
      madeBy {
        name
      }
    }
  }
`);

type Key = ResultRow<typeof document, 'programKeys'>;

const scopes = ['MONEY', 'JOINT_ACTIONS', 'MEMBERS', 'GOVERNANCE', 'NAMES'] as const;

const hasEnded = ({ status }: Key): boolean => !['ACTIVE', 'PROPOSED', 'SUSPENDED'].includes(status);

/** The colour of the badge for each status. The badge of a key that has ended has no colour. */
const tones: Partial<Record<Key['status'], Tone>> = { ACTIVE: 'good', PROPOSED: 'wait', SUSPENDED: 'bad' };

export async function programKeys(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, secret } = visit;
  const keys = (await visit.query(document)).programKeys;
  if (!keys) return undefined;
  return settingsPage(
    { title: t('keys.title'), actions: keepsBooks(visit) && <NewKey /> },
    <>
      {secret && <Secret secret={secret} />}
      {keys.some(({ status }) => status === 'SUSPENDED') && <Notice tone="bad">{t('keys.suspended')}</Notice>}
      {keys.length > 0 ? (
        <Keys keys={keys} />
      ) : (
        <Card>
          <EmptyState title={t('keys.none')}>{t('keys.purpose')}</EmptyState>
        </Card>
      )}
    </>,
  );
}

/** Shows the secret of a key that was just created. */
function Secret({ secret }: { readonly secret: string }) {
  const { t } = useVisit();
  return (
    <Card title={t('keys.secret.title')}>
      <Stack>
        <Field
          name="secret"
          type="textarea"
          label={t('keys.secret.label')}
          hint={t('keys.secret.hint')}
          value={secret}
          required
        />
        <Notice tone="wait">{t('keys.secret.next')}</Notice>
      </Stack>
    </Card>
  );
}

function Keys({ keys }: { readonly keys: readonly Key[] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Table
      name={t('keys.title')}
      rows={keys}
      columns={{
        name: {
          label: t('keys.program'),
          value: 'name',
          note: (key) => joinWithCommas(...key.scopes.map((scope) => t(`code.scopes.${scope}`))),
        },
        status: {
          label: t('common.status'),
          place: 'key',
          value: ({ status }) => t(`keys.statuses.${status}`),
          tone: ({ status }) => tones[status],
        },
        maker: { label: t('keys.madeBy'), value: ({ madeBy }) => format.name(madeBy) },
        used: {
          label: t('common.lastUsed'),
          value: ({ lastUsedAt }) => (lastUsedAt ? { at: lastUsedAt } : t('keys.neverUsed')),
        },
        end: { label: t('keys.lastDay'), value: 'endsAt', cell: ({ endsAt }) => format.lastDay(endsAt) },
      }}
      menu={keepsBooks(visit) && ((key: Key) => !hasEnded(key) && <KeyMenu of={key} />)}
    />
  );
}

function KeyMenu({ of: { id, name, status } }: { readonly of: Key }) {
  const { t } = useVisit();
  const values = { programKeyId: id };
  return (
    <>
      {status === 'SUSPENDED' && <MenuForm title={t('keys.resume')} mutation="resumeProgramKey" values={values} />}
      <MenuForm
        title={t('keys.revoke')}
        mutation="revokeProgramKey"
        values={values}
        submit={t('keys.revokeNamed', { name })}
        isDangerous
      />
    </>
  );
}

function NewKey() {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('keys.new')}
      mutation="createProgramKey"
      submit={t('keys.create')}
      button="primary"
      note={t('keys.purpose')}
    >
      <Input name="name" label={t('keys.program')} hint={t('keys.programHint')} size={24} />
      <CheckboxList
        name="scopes"
        label={t('keys.reads')}
        hint={t('keys.readsHint')}
        options={t.labels('code.scopes', scopes)}
        ticked={['MONEY']}
      />
      <Input name="endsAt" day="end" label={t('keys.lastDay')} hint={t('keys.endHint')} />
    </MenuForm>
  );
}
