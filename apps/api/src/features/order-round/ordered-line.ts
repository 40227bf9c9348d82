// A line of a basket after the order. basket-shapes.ts describes each field.
import {
  allottedTo,
  getChargedQuantity,
  getKeptQuantity,
  listPriceOf,
  minorAt,
  plannedFor,
  type Article,
  type BasketLine,
  type Round,
} from '@jointly/domain';
import { Decimal, money, type EnterpriseId, type Money } from '@jointly/kernel';

/** What all lines of a basket share. */
export interface OrderedBasket {
  readonly round: Round;
  readonly member: EnterpriseId;
  readonly findMembersPrice: (article: Article) => { readonly unitPrice: ReturnType<typeof listPriceOf> };
  readonly calculateUnsigned: (code: string, taken: string) => Decimal;
}

/** Each figure is computed when it is read, since a sheet has thousands of lines and shows few of their figures. */
export class OrderedLine {
  readonly quantity: string;
  readonly most: string;

  constructor(
    private readonly basket: OrderedBasket,
    readonly article: Article,
    readonly taken: string,
    wantedLine: BasketLine | undefined,
  ) {
    this.quantity = wantedLine?.quantity ?? '0';
    this.most = wantedLine?.most ?? this.quantity;
  }

  get allotted(): string {
    return allottedTo(this.basket.round, this.basket.member, this.article.code);
  }

  get planned(): string {
    return plannedFor(this.basket.round, this.basket.member, this.article.code);
  }

  get kept(): string {
    return getKeptQuantity(this.basket.round, this.basket.member, this.article.code);
  }

  get charged(): string {
    return getChargedQuantity(this.basket.round, this.basket.member, this.article.code);
  }

  get returned(): string {
    return Decimal.sub(this.taken, this.kept).toFixed();
  }

  get free(): string {
    return Decimal.sub(this.kept, this.charged).toFixed();
  }

  /** The part of `taken` that the member neither accepted in its basket nor signed for. */
  get unsigned(): string {
    return this.basket.calculateUnsigned(this.article.code, this.taken).toFixed();
  }

  /** A member that takes none of an article sees its list price, and not the lower price that the others reached. */
  get unitPrice() {
    return this.taken === '0' ? listPriceOf(this.article) : this.basket.findMembersPrice(this.article).unitPrice;
  }

  get amount(): Money {
    return money(minorAt(this.unitPrice, this.charged), this.basket.round.currency);
  }
}
