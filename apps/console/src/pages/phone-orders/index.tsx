import { actionKinds } from '@jointly/kernel';
import type { Page } from '../../page';
import { loadPhoneOrderLinks, PhoneOrderLinks } from '../../parts/phone-orders/links';
import { isStaff, keepsBooks } from '../../visit';
import { isValidIdOf } from '../../parts/joint-actions/folders';
import { phoneOrdersPage } from './page';

const kindsWithPhoneOrders = actionKinds.filter((kind) => kind !== 'recordedAction');

/** Gives each joint action in the folder the page `<id>/phone/<kind>`, and a link to it on its first page. */
export const withPhoneOrders =
  (folder: string, page: Page): Page =>
  async (visit, ...path) => {
    const [id = '', part, kind] = path;
    if (!isValidIdOf(id, ...kindsWithPhoneOrders)) return page(visit, ...path);
    if (part === 'phone') return phoneOrdersPage(visit, { folder, id, kind });
    const content = await page(visit, ...path);
    if (!content || part || !isStaff(visit) || !keepsBooks(visit)) return content;
    const links = await loadPhoneOrderLinks(visit, folder, id);
    return { ...content, body: <PhoneOrderLinks.Provider value={links}>{content.body}</PhoneOrderLinks.Provider> };
  };
