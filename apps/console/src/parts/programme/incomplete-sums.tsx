import { Notice } from '../../components';
import { useVisit } from '../../visit';

/** Tells an officer with a firm that the figures leave out the joint actions of one or two members. */
export const IncompleteSums = () => <Notice tone="wait">{useVisit().t('programme.incompleteSums')}</Notice>;
