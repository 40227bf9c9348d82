export const linesInBasket = 30;
export const articleCount = 200;

/** The lines of a member's basket. The articles have the codes A0, A1 and so on. */
export const linesOf = (member: number) =>
  Array.from({ length: linesInBasket }, (_, n) => {
    const quantity = 1 + ((member + n) % 5);
    return {
      article: `A${(member * 7 + n * 3) % articleCount}`,
      quantity: `${quantity}`,
      most: `${quantity + (n % 3)}`,
    };
  });
