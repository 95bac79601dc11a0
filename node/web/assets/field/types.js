// The types of the field page. Those from the node mirror packages forms and fieldwork.

/**
 * @typedef {{id: string, en?: string}} Label
 * @typedef {Record<string, string[]>} Values The answers of one section. A cell has the key field.row.column.
 * @typedef {Label & {code: string, points?: number, from?: string, until?: string}} Option
 * @typedef {{clusters?: string[], ppks?: string[], ragam?: boolean, secrecy?: string[]}} Categories
 * @typedef {Categories & {sex?: string, youngest: number, oldest: number}} Traits
 * @typedef {Categories & {under?: number, over?: number}} Whom
 * @typedef {{key: string, title: Label, hint?: Label, for?: Whom, secrecy?: string, fields: Field[]}} Section
 * @typedef {{key: string, title: Label, section: string, fields: string[], how: string, bands?: (Label & {from: number})[]}} Score
 * @typedef {{code: string, title: Label, lists?: Record<string, Option[]>, sections: Section[], scores?: Score[]}} Form
 * @typedef {{kind: string, is?: string[], atLeast?: number, atMost?: number}} DangerRule
 * @typedef {{ref: string, form: Form, rules: Record<string, Record<string, DangerRule[]>>}} PackedForm
 * @typedef {{key: string, word: string, n?: number}} Fault
 * @typedef {'visit' | 'service' | 'form' | 'photo' | 'consent' | 'person' | 'incident'} DraftKind
 */

/**
 * @typedef {object} Field
 * @property {string} key
 * @property {Label} label
 * @property {string} kind
 * @property {Label} [hint]
 * @property {Option[]} [options]
 * @property {string} [list]
 * @property {boolean} [required]
 * @property {number} [min]
 * @property {number} [max]
 * @property {string} [unit]
 * @property {{sex?: string, from?: number, under?: number}} [only]
 * @property {{field: string, is: string[]}} [when]
 * @property {Field[]} [fields]
 */

/**
 * @typedef {object} Person
 * @property {string} case The id of the case or, with isNew, of the entry that registers the person.
 * @property {boolean} [isNew]
 * @property {string} pack
 * @property {string} number
 * @property {string} name
 * @property {Traits} traits
 * @property {string[]} forms
 * @property {string} [address]
 * @property {string} [phone]
 * @property {{name: string, relation?: string, phone?: string}[]} [contacts]
 * @property {string[]} [barred]
 * @property {string} [warning]
 * @property {string[]} [dangers]
 * @property {string} [allergies]
 * @property {{id: string, aim: string, activity: string}[]} [goals]
 * @property {string} [version]
 * @property {{at: string, text: string, followUp?: string}} [lastVisit]
 */

/**
 * @typedef {object} Pack Without its people, it never expires.
 * @property {string} id
 * @property {string} user
 * @property {string} at
 * @property {string} expires
 * @property {string} key
 * @property {{contact: string, phone: string}} rule
 * @property {number} leftOut
 * @property {PackedForm[]} forms
 * @property {string[]} current
 * @property {string} [version]
 */

/**
 * @typedef {Pick<Person, 'case' | 'isNew' | 'pack' | 'number'>} Subject It has no name, because a draft outlives the pack.
 *
 * @typedef {object} Draft
 * @property {string} id
 * @property {DraftKind} kind
 * @property {Subject[]} subjects
 * @property {boolean} [forMany] The worker chooses its subjects.
 * @property {string} started
 * @property {Values} values
 * @property {Record<string, Values>} answers
 * @property {string[]} pictures In base64.
 * @property {PackedForm} [form]
 * @property {Traits} [traits]
 * @property {{entry: string, kinds: string[]}} [reported] The dangers that were sent ahead, and the last entry that has one.
 * @property {boolean} [urgent] It has a danger that is not reported yet.
 */

/**
 * @typedef {object} Outgoing A finished entry.
 * @property {string} id
 * @property {string} writer
 * @property {string} sealed
 * @property {number} order
 * @property {boolean} urgent
 * @property {string} [parent]
 * @property {import('./store.js').Box} [summary] A Summary, under the passphrase.
 */

/**
 * @typedef {{user: string, keep: string[], revoked: boolean}} Status
 * @typedef {Pick<Pack, 'version' | 'rule' | 'forms' | 'current'>} Library
 * @typedef {'unsent' | 'sent' | 'filed' | 'waiting' | 'unfiled' | 'unknown'} EntryState
 * @typedef {{kind: DraftKind | 'signature', case: string, isNew?: boolean, at: number, form?: Label, dangers: string[]}} Summary
 * @typedef {Partial<Summary> & {dangers: string[], state: EntryState}} Line
 */

/**
 * @typedef {object} Setup What the node puts into the page. It names nobody.
 * @property {Record<string, string>} words
 * @property {Form} entries One section for each kind of draft.
 * @property {{kind: string, name: string, advice: string}[]} dangers The gravest first.
 * @property {Record<string, {serious: string, ordinary: string}>} incidents The danger that each event signals, or ''.
 * @property {Record<string, string>} secrecy The secrecy group of each confidential category.
 * @property {string} consentText
 * @property {string} trainingCookie
 */

export {};
