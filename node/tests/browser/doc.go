// Package browser holds the end-to-end browser tests, which use the pages of whole nodes in a real Chromium. It
// holds tests only; it knows no package but nodetest, and asks for nothing that a person cannot see or type.
package browser
