import { article, delegateOf, memberId, RoundStory } from '../../../testing';
import type { SupplyTerms } from '../agreement/events';
import { AnswerNewPrices, TakeNewerPrices } from '../commands';
import type { Article } from '../price-list/article';

export const ama = memberId(1);
export const bekele = memberId(2);
export const salt = article('SALT', '5');

/** A round whose list changes. */
export class RepricingStory extends RoundStory {
  /** The newer version is approved, and the round tries to take it. */
  takes(articles: readonly Article[], terms: Partial<SupplyTerms> = {}) {
    this.agreed(articles, terms);
    return this.takesNewest();
  }

  takesNewest() {
    return this.tries(TakeNewerPrices, {
      version: this.types().filter((type) => type === 'SupplyTermsProposed').length,
    });
  }

  answers(accepts: string[], enterpriseId = ama) {
    return this.tries(
      AnswerNewPrices,
      { enterpriseId, accepts, version: this.round.version },
      delegateOf(enterpriseId),
    );
  }

  /** The codes of the lines that count, and what became of the changed ones. */
  basket(member = ama) {
    const { lines = [], changes = [] } = this.round.baskets.get(member) ?? {};
    return [lines.map((line) => line.article).sort(), changes.map(({ outcome }) => outcome)];
  }
}

/** Ama wants six of the cheese and two of salt, and Bekele only salt. */
export function withCheese(cheese: Article, terms: Partial<SupplyTerms> = {}): RepricingStory {
  const story = new RepricingStory().agreed([cheese, salt], terms).opened();
  story.fill(ama, { CHEESE: 6, SALT: 2 });
  story.fill(bekele, { SALT: 1 });
  return story;
}
