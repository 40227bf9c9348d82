import { Icon } from '../icon';
import type { Section } from './section';
import { hasRole, useMemberVisit } from '../../visit';

/** The most entries in the bar at the bottom of a phone, beside "More". */
const mostInBar = 4;

/**
 * The sidebar of a laptop, which is also the bar at the bottom of a phone. The bar has the same entries every day, and
 * the others are under "More". Kinds that the association does not use yet are there only for those who could begin to.
 */
export function Navigation() {
  const visit = useMemberVisit();
  const { t, address, linkTo, sections = [], taskCount = 0 } = visit;
  // The path of a page is `/<association>/<page>/…`.
  const currentPage = address.pathname.split('/')[2] || 'home';
  const isCurrent = ({ page, also = [] }: Section) => page === currentPage || also.includes(currentPage);
  const shownSections = sections.filter((section) => !section.isUnused || isCurrent(section));
  const listGroup = (name: Section['group']) => shownSections.filter(({ group }) => group === name);
  const allActions = sections.filter(({ page }) => page === 'actions');
  const barSections = [...listGroup('start'), ...allActions].slice(0, mostInBar);
  const furtherActions = listGroup('actions').filter((section) => !barSections.includes(section));
  const unusedSections = hasRole(visit) ? sections.filter((section) => !shownSections.includes(section)) : [];
  const renderLink = (section: Section) => (
    <a
      href={section.page === 'home' ? linkTo() : linkTo(section.page)}
      aria-current={isCurrent(section) ? 'page' : undefined}
    >
      <Icon name={section.icon} />
      {t(`navigation.to.${section.page}`)}
      {section.page === 'tasks' && taskCount > 0 && <span class="count"> {taskCount > 99 ? '99+' : taskCount}</span>}
    </a>
  );
  const renderGroup = (entries: readonly Section[], className?: string) =>
    entries.length > 0 && <div class={className}>{entries.map(renderLink)}</div>;
  const isCurrentUnderMore = sections.some(isCurrent) && !barSections.some(isCurrent);
  return (
    <nav aria-label={t('frame.mainNavigation')}>
      {barSections.map(renderLink)}
      {/* The menu's content (`sheet`) is outside `details`, so that a laptop can show it while "More" is closed. */}
      <details class={unusedSections.length > 0 ? 'menu' : 'menu only-in-bar'}>
        <summary class={isCurrentUnderMore ? 'here' : undefined}>
          <Icon name="menu" />
          {t('common.more')}
        </summary>
      </details>
      <div class="sheet">
        {renderGroup(furtherActions, 'further')}
        {renderGroup(listGroup('association'))}
        {renderGroup(unusedSections, 'unused')}
      </div>
    </nav>
  );
}
