// Package copyrules holds the rules for what the program copies out of a case into referrals, letters and other cases.
//
// A copy in a draft follows its source until it is signed (merge.go). Every copy keeps the protection
// of its source (protection.go). A copy is stored under the case of the person whom it describes, so
// erasing that case erases the copy.
package copyrules
