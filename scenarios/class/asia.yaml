# Seats, rounds and cards of `pactsim class`. Copy this file, change it, and play it: pactsim class --cards my_cards.yaml
# A card's effects are policies, as in scenarios (pactsim levers lists them). They last for the years of a round.
# Its other keys are:
#   seat or stands - The power that holds the card, or the postures from which countries can play it
#   rounds - The rounds in which it is available, such as [1, 3]; all by default
#   posture, effort, quarrel - For countries: the new posture; added defence spending, % of GDP; the remaining share of the dispute with China
#   only_if: partner - The card counts only if the partner also signs. Texts refer to it as {partner}; write {{ for a brace
#   with: {USA: usa_trade} - The card works only if that team plays that card in the same round
#   unless: signed - The card works only if no team plays a card that signs the pact in that round
#   opens - Countries that may join the pact from then on. A card that does nothing else is dealt only while one of them waits
#   home - Domestic points for a power; a rule of the game, not of the model
#   does, fails - The projector's text on success and failure
title: Asia
extends: status_quo
seats: [USA, CHN, JPN, KOR, PHL, AUS]
pact: {quorum: 3, minimum: 2, open_to: [TWN]}
outside: [TWN]  # not invited until a card `opens` the pact to them, unless they have a seat

rounds:
  - years: [2027, 2029]
    title: Who signs?
    text: >-
      The United States offers a pact: an attack on one is an attack on all. It needs enough members, and their
      parliaments.
  - years: [2030, 2032]
    title: Would they come?
    text: The United States has stopped helping Ukraine. Everybody in Asia asks whether it would come for them.
    policies:
      - {type: credibility_shock, size: -0.5}
  - years: [2033, 2035]
    title: Who may join?
    text: China grows faster than anybody thought, and says that Taiwan belongs in no pact.
    policies:
      - {type: growth, power: challenger, change: 1.5}
  - years: [2036, 2038]
    title: Who pays?
    text: There is war in the Gulf. A third of America's ships leave Asia, and somebody has to fill the gap.
    policies:
      - {type: commitment, change: -0.35}
  - years: [2039, 2041]
    title: Who commands?
    text: China says that the question of Taiwan cannot wait any longer. Whoever wants to stop a war has to be quick.
    policies:
      - {type: assertiveness, strength: 1.25}

# What each seat wants. The bar that it names counts twice.
goals:
  USA: {double: order, text: "Keep your friends safe, and let them pay their share."}
  CHN: {double: neighbours, text: "Keep your neighbours out of America's arms, and your pride."}
  JPN: {double: trade, text: "Live in peace and from trade. Your voters do not want to fight for others."}
  KOR: {double: trade, text: "Sell to China and to America, and be safe from the North."}
  PHL: {double: safety, text: "You are the weakest. Find others who stand with you, or peace with China."}
  AUS: {double: safety, text: "You are far away from everybody who could help you. Keep America in Asia."}
  others: {double: safety, text: "Be safe, stay rich, and keep your voters happy."}

# What the four bars of each power measure. `home` is a game rule, because the model has no domestic politics for them.
bars:
  USA: {friends: sides, order: safety, trade: trade, cost: forces}
  CHN: {neighbours: sides, calm: crises, trade: trade, pride: home}

# The essays' claims that the debrief discusses. A game can test these three; any other is shown as not tested.
claims: [C048, C026, C009]

cards:
  # --- Asian seats. `stands` lists the postures in which a card can be played. The first card in a hand changes nothing.
  stay_ally:
    stands: [ally]
    title: Stay as you are
    text: Your treaty with the United States is enough.
    does: keeps to its old treaty
  stay_member:
    stands: [pact]
    title: Keep your word
    text: Your signature stands.
    does: keeps its signature
  stay_partner:
    stands: [network]
    title: Stay a partner
    text: You work with the United States, but no treaty binds you.
    does: works with the United States without a treaty
  stay_between:
    stands: [hedge]
    title: Stay between the two
    text: Neither China's friend nor America's ally.
    does: stays between the two
  stay_with_china:
    stands: [accommodate]
    title: Stay with China
    text: It leaves you in peace.
    does: stays with China
  exile:
    stands: [conquered]
    title: Speak for your people
    text: China governs your country. Others may still listen to you.
    does: is governed by China
  sign:
    stands: [ally, network]
    title: Sign the pact
    text: An attack on one is an attack on all.
    posture: pact
    does: signs the pact
  sign_if:
    stands: [ally]
    rounds: [1]
    title: Sign if {partner} does
    text: Together or not at all.
    posture: pact
    only_if: partner
    does: signs, as {partner} does
    fails: does not sign, as {partner} does not
  arm:
    stands: [pact, ally, network, hedge]
    rounds: [2, 3, 4, 5]
    title: Arm with America's help
    text: Half a per cent of GDP more for defence, for one round. It buys a third more if the United States shares its technology.
    effort: 0.5
    with: {USA: usa_arms}
    policies:
      - {type: arms_and_technology, change: 0.33}
    does: arms, with American technology
    fails: arms on its own
  ask_america:
    stands: [pact, ally, network, hedge]
    rounds: [1, 3, 4, 5]
    title: Ask America for trade
    text: More trade for one round, but only if the United States opens its market now.
    with: {USA: usa_trade}
    policies:
      - {type: trade_access, power: hub, change: 0.3}
    does: sells more to America
    fails: asks America for trade, in vain
  ask_china:
    stands: [pact, ally, network, hedge, accommodate]
    rounds: [1, 2, 3, 4]
    title: Ask China for trade
    text: More trade for one round, but only if China opens its market now.
    with: {CHN: chn_trade}
    policies:
      - {type: trade_access, power: challenger, change: 0.3}
    does: sells more to China
    fails: asks China for trade, in vain
  leave:
    stands: [pact]
    title: Leave the pact
    text: Back to your old treaty. Nobody will trust your signature for years.
    posture: ally
    does: takes back its signature
  step_back:
    stands: [pact, ally, network]
    rounds: [2, 5]
    title: Make peace with China
    text: Step back from America and stand between the two, if China shelves its quarrels this round.
    with: {CHN: chn_peace}
    posture: hedge
    quarrel: 0.5
    does: steps back from America, and has peace with China
    fails: would step back from America, but China shelves no quarrel
  return:
    stands: [hedge, accommodate]
    title: Turn to America
    text: Stand with it, under a treaty if you have one.
    posture: ally
    does: turns to the United States

  # --- the United States
  usa_stay:
    seat: USA
    title: Stay the course
    text: Nothing new for three years.
    does: stays the course
  usa_trade:
    seat: USA
    title: Open your market
    text: Whoever asks for it now may sell you a third more, for one round.
    does: opens its market to those who ask
  usa_ships:
    seat: USA
    rounds: [1, 4]
    title: Send ships and troops
    text: A third more forces in Asia, for one round.
    policies:
      - {type: commitment, change: 0.33}
      - {type: troop_change, change: 0.33}
    does: sends ships and troops
  usa_home:
    seat: USA
    rounds: [2]
    title: Bring ships home
    text: A third of your forces leave Asia for one round.
    policies:
      - {type: commitment, change: -0.33}
      - {type: troop_change, change: -0.33}
    does: brings ships and troops home
  usa_arms:
    seat: USA
    rounds: [2, 3, 4, 5]
    title: Share your technology
    text: Whoever arms now gets a third more for its money, for one round.
    does: shares technology with those who arm
  usa_open:
    seat: USA
    rounds: [3]
    title: Let Taiwan in
    text: Taiwan asks to join. From now on it may, if there is a pact.
    opens: [TWN]
    does: would let Taiwan into a pact
  usa_command:
    seat: USA
    rounds: [5]
    title: One command
    text: Members plan and lead together for one round, as NATO does.
    policies:
      - {type: set_parameter, parameter: parameters.pact_preparedness, value: 0.9}
    does: offers one command to the members of a pact
  usa_talk:
    seat: USA
    title: Talk to China
    text: Fewer crises for one round, but only if China talks, too.
    with: {CHN: chn_talk}
    policies:
      - {type: dialogue, strength: 0.5}
    does: talks to China, and is answered
    fails: wants to talk, but China does not answer

  # --- China
  chn_stay:
    seat: CHN
    title: Stay the course
    text: Nothing new for three years.
    does: stays the course
  chn_press:
    seat: CHN
    rounds: [1, 4]
    title: Press your claims
    text: Half as many ships and planes again around your neighbours, for one round.
    policies:
      - {type: assertiveness, strength: 1.5}
    home: 1
    does: presses its claims
  chn_ease:
    seat: CHN
    rounds: [1, 2, 3, 4]
    title: Ease off if no team would sign
    text: >-
      A third fewer ships and planes around your neighbours, for one round. If any team chooses to sign the pact now,
      even in vain, all stays as it is.
    unless: signed
    policies:
      - {type: assertiveness, strength: 0.67}
    does: eases off, as no team chose to sign
    fails: does not ease off, as a team was willing to sign
  chn_punish:
    seat: CHN
    rounds: [3, 5]
    title: Punish who sides with America
    text: They sell less to you for one round. Tell them first!
    policies:
      - {type: coercion, strength: 3}
    home: 1
    does: punishes those who side with America
  chn_trade:
    seat: CHN
    title: Open your market
    text: Whoever asks for it now may sell you a third more, for one round.
    does: opens its market to those who ask
  chn_peace:
    seat: CHN
    rounds: [2, 5]
    title: Shelve your quarrels
    text: Half of your quarrel with whoever steps back from America now is forgotten for one round.
    home: -1
    does: shelves its quarrels with those who step back from America
  chn_talk:
    seat: CHN
    title: Talk to America
    text: Fewer crises for one round, but only if the United States talks, too.
    with: {USA: usa_talk}
    does: talks to the United States, and is answered
    fails: wants to talk, but the United States does not answer
