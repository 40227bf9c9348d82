// The Beta distribution in floating point. It is accurate to about 12 digits for parameters up to about ten thousand; 6
// digits are shown.

/**
 * The integral of the density from 0 to x, divided by x^a·(1 − x)^b and before it is scaled to a total of 1. All terms of
 * this hypergeometric series are positive.
 */
function series(x: number, a: number, b: number): number {
  let sum = 0;
  for (let n = 0, term = 1 / a; sum + term > sum; n++) {
    sum += term;
    term *= (x * (a + b + n)) / (a + 1 + n);
  }
  return sum;
}

/** The function that gives the probability that a Beta(a, b) variable is at most x. For a, b > 0. */
export function betaCdf(a: number, b: number): (x: number) => number {
  // The series converges quickly below this point. Above it, the mirrored distribution is used.
  const pivot = (a + 1) / (a + b + 2);
  // Both sides of it add up to 1, which gives the scale without the gamma function.
  const whole = series(pivot, a, b) + series(1 - pivot, b, a);
  return (x) => {
    const scale = Math.exp(a * Math.log(x / pivot) + b * Math.log((1 - x) / (1 - pivot))) / whole;
    return x < pivot ? scale * series(x, a, b) : 1 - scale * series(1 - x, b, a);
  };
}

/** The value that a Beta(a, b) variable stays below with probability p. Bisection always finds it. */
export function betaQuantile(p: number, a: number, b: number): number {
  const cdf = betaCdf(a, b);
  let below = 0;
  for (let step = 0.5; step > 1e-15; step /= 2) if (cdf(below + step) < p) below += step;
  return below;
}
