import { Badge, MutationForm } from '../../components';
import type { Cluster } from './query';
import { useMemberVisit } from '../../visit';

interface ReadyProps {
  readonly cluster: Cluster;
  readonly activity: string;
}

/**
 * How many members would take part in an activity. If the visitor acts for a member (`firm`), the button to say that it
 * would, or to take this back.
 */
export function Ready({ cluster: { id: clusterId, readiness }, activity }: ReadyProps) {
  const { t, firm } = useMemberVisit();
  const found = readiness.find((one) => one.activity === activity);
  if (!firm)
    return found?.members ? (
      <Badge tone="good">{t('programme.readiness.count', { count: found.members })}</Badge>
    ) : null;
  const isReady = found?.enterprises.some((enterprise) => enterprise?.id === firm.id);
  return (
    <MutationForm
      mutation={isReady ? 'withdrawReadiness' : 'stateReadiness'}
      values={{ clusterId, activity, enterpriseId: firm.id }}
    >
      <button>{t(isReady ? 'programme.readiness.withdraw' : 'programme.readiness.submit')}</button>
    </MutationForm>
  );
}
