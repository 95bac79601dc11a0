// Package consentparts asks for and records consent. No page asks in any other way.
package consentparts
