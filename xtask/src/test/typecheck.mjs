// `tsc --checkJs --strict` on all JavaScript source and type declarations, except tests and the exempt files.
//
// It calls the compiler's API because the command line also reports errors in an exempt file that a new file imports.

import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { exemptFiles, ignoredFolders } from '../../../eslint.config.js';

const root = fileURLToPath(new URL('../../../', import.meta.url));

/** @type {ts.CompilerOptions} */
const options = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  types: ['node'],
};

/** @type {ts.FormatDiagnosticsHost} */
const host = { getCurrentDirectory: () => root, getCanonicalFileName: (name) => name, getNewLine: () => '\n' };

const extensions = ['.js', '.mjs', '.cjs', '.ts', '.mts', '.cts'];
const excluded = ['.git', '**/node_modules', '**/tests', ...ignoredFolders, ...exemptFiles];
// TypeScript's wildcards skip names that begin with a dot, such as .ci and .github.
const included = ['**/*', '**/.*', '**/.*/**/*'];
const files = ts.sys.readDirectory(root, extensions, excluded, included);

const program = ts.createProgram(files, options);
const diagnostics = [
  ...program.getOptionsDiagnostics(),
  ...program.getGlobalDiagnostics(),
  ...files.flatMap((name) => {
    const file = program.getSourceFile(name);
    return [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
  }),
];

process.stdout.write(ts.formatDiagnostics(diagnostics, host));
console.log(`Type-checked ${files.length} files: ${diagnostics.length} errors`);
process.exitCode = diagnostics.length === 0 ? 0 : 1;
