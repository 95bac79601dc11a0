// Package referralparts has what several areas show of other balai, partners and handoffs.
package referralparts
