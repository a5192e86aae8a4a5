// An ESLint rule that looks up each CSS feature in MDN's compatibility data, for the oldest supported browsers.
//
// The rules based on Baseline or caniuse are too coarse: `text-decoration: underline dotted` needs Safari 26.2, and its
// longhands do not.

import data from '@mdn/browser-compat-data/forLegacyNode';

/**
 * @typedef {import('@mdn/browser-compat-data/forLegacyNode').Identifier} Feature
 * @typedef {import('@mdn/browser-compat-data/forLegacyNode').BrowserName} Browser
 * @typedef {{ browsers: Partial<Record<Browser, number>>, optional: string[] }} Options
 */

const { properties, selectors, types, 'at-rules': atRules } = data.css;
/** The groups under which functions are listed. */
const functions = [types, types.color, types.gradient, types.image, types['basic-shape'], types['easing-function']];

/**
 * @param {Feature | undefined} feature One that the data does not list counts as supported.
 * @param {Options['browsers']} browsers
 * @param {string[]} prefixes The vendor prefixes with which it is also written.
 */
function browsersWithout(feature, browsers, prefixes) {
  return Object.entries(browsers).filter(([browser, version]) => {
    const support = feature?.__compat?.support[/** @type {Browser} */ (browser)];
    return support && ![support].flat().some((it) => (
      parseFloat(String(it.version_added).replace('≤', '')) <= version && !(parseFloat(String(it.version_removed)) <= version)
      && !it.flags && !it.alternative_name && (!it.prefix || prefixes.includes(it.prefix))
    ));
  });
}

/** @type {import('@eslint/css').CSSRuleDefinition<{ RuleOptions: [Options] }>} */
export default {
  meta: { type: 'problem', schema: [{ type: 'object', required: ['browsers', 'optional'] }] },
  create(context) {
    const [{ browsers, optional }] = context.options;

    /**
     * @param {Parameters<typeof context.sourceCode.getAncestors>[0]} node
     * @param {string} name
     * @param {Feature | undefined} feature
     * @param {string[]} prefixes
     */
    function check(node, name, feature, prefixes = []) {
      const lacking = browsersWithout(feature, browsers, prefixes).map((it) => it.join(' ')).join(', ');
      if (!lacking || optional.includes(name)) return;
      if (context.sourceCode.getAncestors(node).some((it) => it.type === 'Atrule' && it.name === 'supports')) return;
      context.report({ node, message: `'${name}' is not supported in ${lacking}.` });
    }

    return {
      Declaration(node) {
        const { property, value } = node;
        if (optional.includes(property)) return;
        const block = context.sourceCode.getParent(node);
        const siblings = block?.type === 'Block' ? block.children : [];
        const prefixes = ['-webkit-', '-moz-'].filter((prefix) => siblings.some((it) => it.type === 'Declaration' && it.property === prefix + property));
        check(node, property, properties[property], prefixes);
        const parts = value.type === 'Value' ? value.children : [];
        for (const part of parts) {
          if (part.type === 'Identifier') check(part, `${property}: ${part.name}`, properties[property]?.[part.name], prefixes);
        }
        if (property === 'text-decoration' && parts.length > 1) {
          check(node, 'text-decoration with a style or colour', properties[property]['includes_color-and-style'], prefixes);
        }
      },
      Atrule: (node) => check(node, `@${node.name}`, atRules[node.name]),
      Feature: (node) => check(node, `(${node.name})`, atRules.media[node.name]),
      Function: (node) => check(node, `${node.name}()`, functions.map((group) => group[node.name]).find(Boolean)),
      Dimension: (node) => check(node, node.unit, types.length[node.unit]),
      PseudoClassSelector: (node) => check(node, `:${node.name}`, selectors[node.name]),
      PseudoElementSelector(node) {
        if (!node.name.startsWith('-')) check(node, `::${node.name}`, selectors[node.name]);
      },
      'Rule Rule, Rule Atrule': (node) => check(node, 'nesting', selectors.nesting),
    };
  },
};
