// Package letter manages a balai's official letters: drafts filled from the case, the approval workflow (draf,
// periksa, paraf, tanda tangan, arsip, serahkan), numbering without gaps, digital signatures and their
// verification.
//
// One use case is one transaction, decided by the Gate and written with its
// line in the audit trail. The feature does not know how rows are stored, who has
// the keys of other balai, or how a letter looks on a screen.
package letter
