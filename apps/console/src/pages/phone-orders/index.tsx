import type { Page } from '../../page';
import { loadPhoneOrderLinks, PhoneOrderLinks } from '../../parts/phone-orders/links';
import { isStaff, keepsBooks } from '../../visit';
import { phoneOrdersPage } from './page';

const actionIdPattern = /^(round|purchase|sale|campaign|asset|consortium)_\w{1,70}$/;

/** Gives each joint action in the folder the page `<id>/phone/<kind>`, and a link to it on its first page. */
export const withPhoneOrders =
  (folder: string, page: Page): Page =>
  async (visit, ...path) => {
    const [id = '', part, kind] = path;
    if (!actionIdPattern.test(id)) return page(visit, ...path);
    if (part === 'phone') return phoneOrdersPage(visit, { folder, id, kind });
    const content = await page(visit, ...path);
    if (!content || part || !isStaff(visit) || !keepsBooks(visit)) return content;
    const links = await loadPhoneOrderLinks(visit, folder, id);
    return { ...content, body: <PhoneOrderLinks.Provider value={links}>{content.body}</PhoneOrderLinks.Provider> };
  };
